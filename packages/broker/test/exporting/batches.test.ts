import type { BatchExporterContext } from '@grevy/exporter-api';
import { describe, expect, test } from 'vitest';
import { inBatches, range, SimulatedExporting } from './simulated-exporting.js';

const bytes = (text: string) => new TextEncoder().encode(text);

test('given limits, then a batch goes when one is reached', async () => {
  const exporting = new SimulatedExporting();
  const batches: (readonly number[])[] = [];
  const configure = ({ setBatchLimits }: BatchExporterContext) =>
    setBatchLimits({ records: 10, delayMs: 5000 });
  await exporting.start([
    { id: 'a', exporter: inBatches((batch) => void batches.push(batch), { configure }) },
  ]);
  await exporting.append(24);
  await exporting.pass(4000);
  expect(batches).toEqual([range(1, 10), range(11, 20)]);
  expect(exporting.exporter('a')?.acknowledgedPosition).toBe(20);
  await exporting.pass(1500);
  expect(batches[2]).toEqual(range(21, 24));
  expect(exporting.exporter('a')?.acknowledgedPosition).toBe(24);
});

test('an exporter is told when its broker started, which is before it is configured', async () => {
  const exporting = new SimulatedExporting();
  const configuredAt = exporting.runtime.now();
  let startedAt;
  const configure = ({ brokerStartedAt }: BatchExporterContext) => void (startedAt = brokerStartedAt);
  await exporting.start([{ id: 'a', exporter: inBatches(() => undefined, { configure }) }]);
  expect(startedAt).toBeLessThan(configuredAt);
});

test('given a limit for records that wait already, then a batch takes them, too', async () => {
  const exporting = new SimulatedExporting();
  const batches: (readonly number[])[] = [];
  const configure = ({ setBatchLimits }: BatchExporterContext) =>
    setBatchLimits({ records: 10, waitingRecords: 25, delayMs: 5000 });
  await exporting.append(42);
  await exporting.start([
    { id: 'a', exporter: inBatches((batch) => void batches.push(batch), { configure }) },
  ]);
  await exporting.pass(10);
  expect(batches).toEqual([range(1, 25), range(26, 42)]);
  await exporting.append(9);
  await exporting.pass(10);
  expect(batches).toHaveLength(2);
  await exporting.append(1);
  await exporting.pass(10);
  expect(batches[2]).toEqual(range(43, 52));
});

test('given a batch that fails, then the same comes again with the same metadata, and the next has the new one', async () => {
  const exporting = new SimulatedExporting();
  const calls: string[] = [];
  const exporter = inBatches((batch, metadata) => {
    calls.push(`${batch[0]}-${batch.at(-1)} ${metadata}`.trim());
    if (calls.length === 1) throw new Error('away');
    return { metadata: bytes(`after ${batch.at(-1)}`) };
  });
  await exporting.start([{ id: 'a', exporter }]);
  await exporting.append(3);
  await exporting.pass(10);
  await exporting.append(3);
  await exporting.pass(3000);
  expect(calls).toEqual(['1-3', '1-3', '4-6 after 3']);

  await exporting.stop();
  await exporting.append(1);
  await exporting.start([{ id: 'a', exporter }]);
  await exporting.pass(10);
  expect(calls.at(-1)).toBe('7-7 after 6');
});

test('given refused records in a batch, then only they are put aside, and the metadata counts', async () => {
  const exporting = new SimulatedExporting();
  let calls = 0;
  const exporter = inBatches((batch) => {
    calls += 1;
    const refused = batch.filter((position) => position % 4 === 0);
    return {
      metadata: bytes('m'),
      refused: refused.map((position) => ({ position, reason: `no ${position}` })),
    };
  });
  await exporting.start([{ id: 'a', exporter }]);
  await exporting.append(9);
  await exporting.pass(60_000);
  expect(calls).toBe(5);
  expect(exporting.refused.map(({ reason }) => reason)).toEqual(['no 4', 'no 8']);
  expect(exporting.exporter('a')).toMatchObject({ storedPosition: 9, refusedRecords: 2 });
});

test('given records that wait, when exporting stops, then they are exported', async () => {
  const exporting = new SimulatedExporting();
  const taken: number[] = [];
  const configure = ({ setBatchLimits }: BatchExporterContext) => setBatchLimits({ delayMs: 60_000 });
  await exporting.start([
    { id: 'a', exporter: inBatches((batch) => void taken.push(...batch), { configure }) },
  ]);
  await exporting.append(3);
  await exporting.pass(10);
  expect(taken).toEqual([]);
  await exporting.stop();
  expect(taken).toEqual([1, 2, 3]);
  expect((await exporting.positions.load()).get('a')?.position).toBe(3);
});

describe('a target that keeps the position itself', () => {
  const stored = { position: 6, metadata: undefined, deliveredPosition: 4 };
  test.each([
    ['is ahead of the stored one', 8, 9],
    ['is the one that was stored', 4, 7],
    ['is behind, as after a restore', 2, 3],
    ['has none', undefined, 7],
  ])('given a position that %s, then exporting goes on where it should', async (_, position, first) => {
    const exporting = new SimulatedExporting();
    await exporting.append(10);
    await exporting.positions.save(new Map([['a', stored]]));
    const taken: number[] = [];
    const open = () => (position === undefined ? undefined : { position, metadata: undefined });
    await exporting.start([{ id: 'a', exporter: inBatches((batch) => void taken.push(...batch), { open }) }]);
    await exporting.pass(10);
    expect(taken).toEqual(range(first, 10));
  });

  test('given a target that is away at the start, then opening is tried again and others do not wait', async () => {
    const exporting = new SimulatedExporting();
    await exporting.append(2);
    const taken = { a: 0, b: 0 };
    let attempts = 0;
    const open = () => {
      attempts += 1;
      if (attempts < 3) throw new Error('away');
    };
    await exporting.start([
      { id: 'a', exporter: inBatches((batch) => void (taken.a += batch.length), { open }) },
      { id: 'b', exporter: inBatches((batch) => void (taken.b += batch.length)) },
    ]);
    await exporting.pass(100);
    expect(taken).toEqual({ a: 0, b: 2 });
    expect(exporting.exporter('a')?.blocked?.message).toBe('Cannot open exporter [a]: away');
    await exporting.pass(60_000);
    expect(taken).toEqual({ a: 2, b: 2 });
    expect(exporting.exporter('a')?.blocked).toBeUndefined();
  });
});
