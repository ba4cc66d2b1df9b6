// What a partition keeps for an exporter that has a position but is not in the settings.
import { isHealthy } from '@grevy/management';
import {
  appendRecords,
  exportingPartition,
  storedAt,
  untilStatus,
} from '@grevy/test-support/broker/exporting-partition';
import { expect, test } from 'vitest';
import { initialPositions } from '../../src/exporting/missing-exporters.js';
import { MemoryLog } from './memory-log.js';

/** The log has 10 records. */
async function installationWith(positions: Record<string, number>) {
  const [partition, log] = [await exportingPartition(), new MemoryLog()];
  const store = log.exported.positions;
  await appendRecords(log, 10);
  await store.save(new Map(Object.entries(positions).map(([id, position]) => [id, { position }])));
  const start = (exporters = [], options = {}) =>
    partition.start(exporters, { log: log.exported, committedPosition: log.lastPosition, ...options });
  return { partition, log, start, storedIds: async () => [...(await store.load()).keys()] };
}

const isReleased = ({ missing }) => missing[0].isReleased;

test("keeps the log for a user's exporter, and forgets those that the server has added", async () => {
  const own = ['records', 'read-model-7', 'DebugLogExporter', 'alerts-webhook', 'notifications-email'];
  const { start, storedIds } = await installationWith({
    audit: 4,
    ...Object.fromEntries(own.map((id) => [id, 2])),
  });

  const director = await start();

  expect([await storedIds(), director.lowestPosition()]).toEqual([['audit'], 4]);
  expect(isHealthy(director.status())).toBe(true);
});

test("keeps the position of a user's exporter that is called like the one of --records", async () => {
  const { partition, start, storedIds } = await installationWith({});
  const first = await start([{ ...partition.exporter('records'), isNamedByUser: true }]);
  await untilStatus(first, storedAt(10));
  await first.close();

  await (await start()).close();

  expect(await storedIds()).toEqual(['records']);
});

test('forgets every position during development', async () => {
  const { start, storedIds } = await installationWith({ audit: 4 });

  const director = await start([], { settings: { forgetsMissing: true } });

  expect([await storedIds(), director.lowestPosition()]).toEqual([[], Infinity]);
});

test.each([4, -1])('releases the log at maxLag, and the exporter at %i then stops at the gap', async (at) => {
  const { partition, log, start } = await installationWith({ audit: at });
  const maxLagOfMissing = 11 - Math.max(at, 0);
  const without = await start([], { settings: { maxLagOfMissing } });
  await without.operate('resume-exporting');
  expect(without.lowestPosition()).toBe(at);

  await appendRecords(log, 1);
  without.notifyCommitted(11);
  await untilStatus(without, isReleased);
  expect([without.lowestPosition(), without.stopsCommands]).toEqual([Infinity, false]);
  await without.close();
  await log.compactBefore(8);

  const lag = { maxRecords: 1, then: 'stop-commands' };
  const again = await start([{ ...partition.exporter('audit'), lag }]);
  await untilStatus(again, ({ exporters }) => exporters[0].gapAfter === Math.max(at, 0));
  expect([isHealthy(again.status()), again.stopsCommands]).toEqual([false, false]);
});

test('releases the log when the disk is full', async () => {
  const director = await (await installationWith({ audit: 4 })).start();

  director.setDiskFull(true);

  await untilStatus(director, isReleased);
  expect(director.lowestPosition()).toBe(Infinity);
});

test('does not keep the log for a position that an earlier release has left behind', async () => {
  const { start } = await installationWith({ audit: 4 });

  const director = await start([], { extent: () => ({ firstPosition: 8, fill: 0 }) });

  await untilStatus(director, isReleased);
  expect(director.lowestPosition()).toBe(Infinity);
});

test('after a restore, an exporter stops only if the restored log lacks its next record', async () => {
  const { partition, log, start } = await installationWith({});
  await log.compactBefore(8);
  const known = [
    { id: 'behind', storedPosition: 4 },
    { id: 'never', storedPosition: -1, isReleased: true },
    { id: 'ahead', storedPosition: 9 },
  ];
  await log.exported.positions.save(initialPositions(known, 8));

  const director = await start(known.map(({ id }) => partition.exporter(id)));

  const outcomes = () =>
    director.status().exporters.map((each) => each.gapAfter ?? each.acknowledgedPosition);
  await expect.poll(outcomes).toEqual([4, 0, 10]);
  expect(isHealthy(director.status())).toBe(false);
});
