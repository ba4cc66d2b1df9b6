// Exporters get whole values of the output collections that the log has item by item (ADR 244).
import { encodeRecords } from '@grevy/log';
import { NO_KEY } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { completeItems, listsAfter, startLongLoop } from '@grevy/test-support/engine/long-loop';
import { SimulatedExporting } from './simulated-exporting.js';

const ITEMS = 110;

const loop = startLongLoop(ITEMS);
const lists = listsAfter(completeItems(loop, ITEMS));
const { records } = loop;
const base = records.find(({ intent }) => intent === 'LIST_UPDATED');
const middle = records.filter(({ intent }) => intent === 'ITEM_UPDATED')[ITEMS / 2].position;

async function appendUpTo({ log }: SimulatedExporting, lastPosition: number, all = records): Promise<void> {
  while (log.lastPosition < lastPosition) {
    const batch = all.slice(log.lastPosition, Math.min(log.lastPosition + 50, lastPosition));
    const firstPosition = log.lastPosition + 1;
    await log.append({ firstPosition, recordCount: batch.length, payload: encodeRecords(batch) });
  }
}

/** Runs an exporter until it has had the whole log, and returns the JSON of its variable records. */
async function exportVariables(exporting: SimulatedExporting): Promise<object[]> {
  const seen: object[] = [];
  const exportBatch = (batch) => {
    for (const record of batch.records) {
      if (record.valueType === 'VARIABLE') seen.push(JSON.parse(record.toJson()));
    }
  };
  await exporting.start([{ id: 'e', exporter: { configure: () => undefined, exportBatch } }]);
  await exporting.pass(1_000);
  await exporting.stop();
  return seen;
}

const storedBase = async ({ positions }: SimulatedExporting) =>
  (await positions.load()).get('e')?.basePosition;

it(
  'gives the same records across a restart in the middle, and keeps the base until the loop has ended',
  { tags: 'long' },
  async () => {
    const exporting = new SimulatedExporting();
    await appendUpTo(exporting, middle);
    const before = await exportVariables(exporting);
    expect(await storedBase(exporting)).toBe(base.position);

    await exporting.log.compactBefore(base.position);
    await appendUpTo(exporting, records.length);
    const after = await exportVariables(exporting);

    const exported = [...before, ...after];
    const results = exported.filter(({ intent, value }) => intent === 'UPDATED' && value.name === 'results');
    expect(results.map(({ value }) => JSON.parse(value.value))).toEqual(lists);
    expect(exported).toHaveLength(records.filter(({ valueType }) => valueType === 'VARIABLE').length);
    expect(Object.keys(before.at(-1).value)).toEqual(Object.keys(before[0].value));
    expect(exporting.logLines).toEqual([]);
  },
);

it('needs no base after a loop that it has seen to its end', { tags: 'long' }, async () => {
  const exporting = new SimulatedExporting();
  await appendUpTo(exporting, records.length);

  await exportVariables(exporting);

  expect(await storedBase(exporting)).toBeUndefined();
});

it('tells a new exporter once that the beginning of a list was compacted, and gives it the final value', async () => {
  const exporting = new SimulatedExporting();
  await appendUpTo(exporting, records.length);
  await exporting.log.compactBefore(middle);

  const seen = await exportVariables(exporting);

  const results = seen.filter(({ value }) => value.name === 'results');
  expect(results.map(({ value }) => JSON.parse(value.value).length)).toEqual([ITEMS]);
  expect(exporting.logLines).toEqual([expect.stringContaining("output collection 'results'")]);
});

it(
  'needs no record before a compaction point, and still gives every update of an open list',
  { tags: 'long' },
  async () => {
    const driver = startLongLoop(ITEMS);
    const exporting = new SimulatedExporting();
    const exportRest = () =>
      appendUpTo(exporting, driver.records.length, driver.records).then(() => exportVariables(exporting));
    completeItems(driver, ITEMS / 2);
    const before = await exportRest();
    expect(await storedBase(exporting)).toBeDefined();

    driver.send('COMPACTION_POINT', 'MARK', NO_KEY, { position: 0, padding: '' });
    await exportRest();
    expect((await exporting.positions.load()).get('e')).not.toHaveProperty('jobsBasePosition');
    expect(await storedBase(exporting)).toBeUndefined();
    await exporting.log.compactBefore(driver.records.length);
    completeItems(driver, ITEMS / 2);
    const after = await exportRest();

    expect([...before, ...after]).toHaveLength(
      records.filter(({ valueType }) => valueType === 'VARIABLE').length,
    );
    expect(exporting.logLines).toEqual([]);
  },
);
