// The director of a log in memory, whose exporters run in the thread of the test. The system test has logs on a disk.
import {
  appendRecords,
  exportingPartition,
  storedAt,
  untilStatus,
} from '@grevy/test-support/broker/exporting-partition';
import { expect, test } from 'vitest';
import { MemoryLog } from './memory-log.js';

async function directorOf(args = {}, spec = {}) {
  const [partition, log] = [await exportingPartition(), new MemoryLog()];
  const exporters = [{ ...partition.exporter('a', args), ...spec }];
  const director = await partition.start(exporters, { log: log.exported });
  const commit = async (count: number) => {
    await appendRecords(log, count);
    director.notifyCommitted(log.lastPosition);
  };
  return { director, commit };
}

test.each([
  [true, 3],
  [false, undefined],
])(
  'given an exporter that is the history (%s), then its position is known except during a pause',
  async (isProjection, position) => {
    const { director, commit } = await directorOf({}, { isProjection });
    expect(director.historyPosition()).toBeUndefined();
    await commit(3);
    await untilStatus(director, storedAt(3));
    expect([director.historyPosition(), director.lowestPosition(), director.isHistoryFailing]).toEqual([
      position,
      3,
      false,
    ]);

    await director.operate('pause-exporting');

    expect([director.status().phase, director.historyPosition()]).toEqual(['PAUSED', undefined]);
  },
);

test('given a lag that stops commands, then they go on when the exporter has caught up', async () => {
  const { director, commit } = await directorOf({}, { lag: { maxRecords: 4, then: 'stop-commands' } });
  const [early, late] = [[], []];
  director.onCommandsStopped((isStopped) => early.push(isStopped));
  await director.operate('pause-exporting');
  await commit(3);
  expect([director.stopsCommands, director.status().exporters[0].lagShare]).toEqual([false, 0.75]);
  await commit(1);
  director.onCommandsStopped((isStopped) => late.push(isStopped));

  await director.operate('resume-exporting');
  await untilStatus(director, storedAt(4));

  expect([early, late, director.stopsCommands]).toEqual([[true], [true, false], false]);
});

test(
  'given a soft pause, then records are exported, but the log is kept until the resumption',
  { tags: 'long' },
  async () => {
    const { director, commit } = await directorOf();
    await director.operate('soft-pause-exporting');
    await commit(3);
    await untilStatus(director, ({ exporters }) => exporters[0].exportedPosition === 3);
    expect([director.status().phase, director.lowestPosition()]).toEqual(['SOFT_PAUSED', -1]);

    await director.operate('resume-exporting');
    await untilStatus(director, storedAt(3));

    expect(director.lowestPosition()).toBe(3);
  },
);

test('given a lag that gives the exporter up, then it no longer holds the log', async () => {
  const { director, commit } = await directorOf({}, { lag: { maxRecords: 4, then: 'give-up-exporter' } });
  await director.operate('pause-exporting');

  await commit(5);

  await untilStatus(director, ({ exporters }) => exporters[0].isGivenUp === true);
  expect([director.stopsCommands, director.lowestPosition()]).toEqual([false, Infinity]);
});

test.each([
  [
    'has failed',
    { taskFails: true },
    (director) => untilStatus(director, ({ failure }) => failure !== undefined),
  ],
  ['is closed', {}, (director) => director.close()],
])('given that exporting %s, then no request waits for the exporters', async (_, args, stopped) => {
  const { director } = await directorOf(args);
  await stopped(director);

  await director.operate('pause-exporting');

  await expect(director.operateExporter({ exporterId: 'a' })).rejects.toThrow('The exporter has stopped.');
});
