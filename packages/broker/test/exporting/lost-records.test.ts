// An exporter whose target loses records that it had confirmed, or rejects some for good.
import { isHealthy } from '@grevy/management';
import { expect, test } from 'vitest';
import { inBatches, range, SimulatedExporting } from './simulated-exporting.js';

/** The target has the records 1 to 10, and knows its position as the guide's exporter for PostgreSQL does. */
async function exportingToTarget() {
  const exporting = new SimulatedExporting();
  const target: number[] = [];
  let expected = 0;
  const open = () => ({ position: (expected = target.at(-1) ?? 0) });
  const exporter = inBatches(
    (positions) => {
      if ((target.at(-1) ?? 0) < expected)
        throw Object.assign(new Error('Records are lost'), { resumeAfter: open().position });
      target.push(...positions);
      expected = positions.at(-1);
    },
    { open },
  );
  const start = async () => {
    await exporting.start([{ id: 'sql', exporter }]);
    await exporting.pass(5_000);
  };
  await exporting.append(10);
  await start();
  return { exporting, target, start };
}

test.each([4, 0])('resumes after the position %i to which its target has gone back', async (position) => {
  const { exporting, target } = await exportingToTarget();

  target.length = position;
  await exporting.append(2);
  await exporting.pass(5_000);

  expect([target, isHealthy(exporting.status())]).toEqual([range(1, 12), true]);
});

test.each([4, 0])('stops if the log lacks what follows %i, also after a restart', async (position) => {
  const { exporting, target, start } = await exportingToTarget();
  await exporting.log.compactBefore(7);

  target.length = position;
  await exporting.append(2);
  await exporting.pass(5_000);
  expect(exporting.exporter('sql')).toMatchObject({ gapAfter: position, basePosition: position + 1 });
  await exporting.stop();
  await start();
  expect([target.length, isHealthy(exporting.status())]).toEqual([position, false]);

  await exporting.acceptGap('sql');
  await exporting.pass(5_000);
  expect([target, isHealthy(exporting.status())]).toEqual([[...range(1, position), ...range(7, 12)], true]);
});

test('an exporter that reads its target stops at a gap although its stored position is missing', async () => {
  const { exporting, start } = await exportingToTarget();
  await exporting.stop();
  await exporting.positions.save(new Map());
  await exporting.append(10);
  await exporting.log.compactBefore(15);

  await start();

  expect([exporting.exporter('sql').gapAfter, isHealthy(exporting.status())]).toEqual([10, false]);
});

test('an accepted gap stays accepted through a restart, although the target has taken nothing since', async () => {
  const exporting = new SimulatedExporting();
  await exporting.append(10);
  await exporting.log.compactBefore(7);
  await exporting.positions.save(new Map([['down', { position: 2, metadata: undefined }]]));
  const exporters = [{ id: 'down', exporter: inBatches(() => Promise.reject(new Error('down'))) }];
  await exporting.start(exporters);
  await exporting.acceptGap('down');
  await exporting.pass(5_000);
  await exporting.stop();

  await exporting.start(exporters);

  expect(exporting.exporter('down')).toMatchObject({ gapAfter: undefined, storedPosition: 6 });
});

test.each([1, 7, '0'])(
  'stops at resumeAfter: %j, which would skip records or is no position',
  async (value) => {
    const exporting = new SimulatedExporting();
    await exporting.append(10);
    const error = Object.assign(new Error('lost'), { resumeAfter: value });

    await exporting.start([{ id: 'wrong', exporter: inBatches(() => Promise.reject(error)) }]);

    expect(exporting.exporter('wrong').failure).toContain("expected 'resumeAfter'");
  },
);

test('records that are finally rejected are set aside without another attempt', async () => {
  const exporting = new SimulatedExporting();
  await exporting.append(3);
  const exporter = inBatches(() => ({ refused: [{ position: 2, reason: '400' }], isFinal: true }));

  await exporting.start([{ id: 'traces', exporter }]);

  expect(exporting.refused.map(({ record }) => record.position)).toEqual([2]);
  expect(exporting.exporter('traces')).toMatchObject({ acknowledgedPosition: 3, blocked: undefined });
});
