// Which exporters of a replica run, and when they hear of commits. The system test runs real exporters.
import { ExporterLoadError, MemoryPositionStore, readPauseFile, writePauseFile } from '@grevy/broker';
import { InvariantError } from '@grevy/protocol';
import { expect, it, vi } from 'vitest';
import {
  EXPORTERS_ERROR_MS,
  EXPORTERS_RETRY_MS,
  MAX_DELAYED_RECORDS,
  OWN_EXPORT_DELAY_MS,
  OWN_POSITIONS_PERIOD_MS,
} from '../../src/limits.js';
import { ReplicaExporting } from '../../src/replicas/replica-exporting.js';
import { FileClock } from '../file-clock.js';
import { containing } from '../mock-brokers.js';
import { loggerTo, mockDirectors } from './mock-replica.js';

const [OWN, LED] = [{ id: 'own', runsOnEachReplica: true }, { id: 'led' }];
const noGap = async () => 0;

/** The log has the records 5 to 9. */
async function open(changes = {}, clock = new FileClock()) {
  const directors = mockDirectors();
  const options = {
    log: { partitionId: 1, find: async (at) => ({ position: at === 'start' ? 4 : 9 }), close: vi.fn() },
    exporters: [OWN, LED],
    sharedPositions: { load: vi.fn(async () => 'shared') },
    ownPositions: new MemoryPositionStore(),
    logger: loggerTo(clock.lines),
    runtime: clock.runtime,
    ...changes,
  };
  const exporting = new ReplicaExporting(options);
  await exporting.open(noGap);
  function leads(isLeader: boolean) {
    exporting.leads(isLeader);
    return clock.settled();
  }
  return { ...options, exporting, directors, clock, leads };
}

it("runs its own exporters in every role, and the leader's only while it leads", async () => {
  const { exporting, directors, leads, clock } = await open();
  await leads(true);
  await leads(true);
  const { own, led } = directors;
  expect([own.options.timing, led.options.timing]).toEqual([
    { storePositionsIntervalMs: OWN_POSITIONS_PERIOD_MS },
    {},
  ]);
  expect([led.positions, led.options.extent()]).toEqual(['shared', { firstPosition: 5, fill: 0 }]);
  expect(led.onStatusChange).toHaveBeenCalledOnce();
  led.failure = 'A custom exporter has stopped, and the read model has not.';
  expect(exporting.status().failure).toBeUndefined();
  own.failure = 'crashed';
  expect(exporting.status()).toEqual({
    phase: 'led',
    exported: 'led',
    exporters: [LED, OWN],
    failure: 'crashed',
  });
  expect([await exporting.metrics(), exporting.sharedPosition]).toEqual([['own', 'led'], 9]);
  const retry = { kind: 'retry-refused-records', exporterId: 'led', lines: ['line'] };
  await exporting.operateExporter(retry);
  expect(led.operateExporter).toHaveBeenCalledWith(retry);

  await leads(false);
  expect([await exporting.metrics(), exporting.sharedPosition, exporting.status().exporters]).toEqual([
    ['own'],
    -1,
    [OWN],
  ]);
  await expect(exporting.operateExporter(retry)).rejects.toThrow('leader of the partition is changing');

  await leads(true);
  const closing = exporting.close();
  exporting.notifyCommitted(10);
  await closing;
  expect([directors, own.position, clock.lines, clock.runtime.nextInMs]).toEqual([{}, 10, [], undefined]);
});

it.each([
  [true, OWN_EXPORT_DELAY_MS],
  [false, OWN_EXPORT_DELAY_MS],
])(
  'as a leader (%s), delays its own exporters by %i ms, unless many records wait',
  async (isLeader, delayMs) => {
    const { exporting, leads, clock } = await open();
    await leads(isLeader);
    for (const position of [10, 11]) {
      for (const each of [position, 3]) exporting.notifyCommitted(each);
      await clock.pass(delayMs - 1);
      expect([exporting.ownPosition, exporting.sharedPosition]).toEqual([
        position - 1,
        isLeader ? position : -1,
      ]);
      await clock.pass(1);
      expect(exporting.ownPosition).toBe(position);
    }
    exporting.notifyCommitted(10 + MAX_DELAYED_RECORDS);
    expect(exporting.ownPosition).toBe(11);
    exporting.notifyCommitted(11 + MAX_DELAYED_RECORDS);
    expect(exporting.ownPosition).toBe(11 + MAX_DELAYED_RECORDS);
  },
);

it('a new leader passes on the commits from before and during the start of its exporters', async () => {
  const { exporting, leads, sharedPositions } = await open({ exporters: [OWN] });
  sharedPositions.load.mockImplementation(async () => exporting.notifyCommitted(11));
  exporting.notifyCommitted(10);
  await leads(true);
  expect([exporting.ownPosition, exporting.sharedPosition, exporting.status().phase]).toEqual([
    10,
    11,
    'own',
  ]);
});

it.each([
  [new Error('timeout'), 9, 0],
  [new ExporterLoadError('no module', 'no module'), -1, 0],
  [new InvariantError('broken'), -1, 1],
])('retries the start of exporters only if the failure can pass: %s', async (error, position, closings) => {
  const { exporting, leads, sharedPositions, clock, log } = await open();
  sharedPositions.load.mockRejectedValueOnce(error);
  await leads(true);
  expect([exporting.sharedPosition, clock.lines]).toEqual([-1, containing(error.message)]);
  await clock.pass(EXPORTERS_RETRY_MS);
  expect([exporting.sharedPosition, log.close.mock.calls.length]).toEqual([position, closings]);
});

it('logs no error while the shared positions wait for an election, but one for each period after that', async () => {
  const logger = { debug: vi.fn(), error: vi.fn() };
  const { leads, sharedPositions, clock } = await open({ logger });
  sharedPositions.load.mockRejectedValue(new Error('timeout'));
  await leads(true);
  const errorsAfter = async (durationMs) => {
    for (let ms = 0; ms < durationMs; ms += EXPORTERS_RETRY_MS) await clock.pass(EXPORTERS_RETRY_MS);
    return logger.error.mock.calls.map(([, line]) => line);
  };

  expect(await errorsAfter(EXPORTERS_ERROR_MS - EXPORTERS_RETRY_MS)).toEqual([]);
  expect(await errorsAfter(EXPORTERS_ERROR_MS)).toEqual(containing('do not start: Error: timeout'));
});

it('suspended exporters forget their positions, and stay closed until they are resumed without a gap', async () => {
  const { exporting, directors, ownPositions, leads, log } = await open();
  await ownPositions.save(new Map([['own', { position: 7 }]]));
  await exporting.open(noGap);
  await exporting.suspend();
  expect([directors, exporting.ownPosition, exporting.status().phase]).toEqual([{}, -1, 'CLOSED']);
  await exporting.open(noGap);
  await leads(true);
  expect(exporting.status().exporters).toEqual([LED]);
  await expect(exporting.resume(() => Promise.reject(new Error('locked')))).rejects.toThrow('locked');
  await exporting.resume(async () => undefined);
  expect([directors.own, log.close.mock.calls]).toEqual([undefined, []]);
  await exporting.resume(noGap);
  expect(directors.own.positions).toEqual(new Map());
});

it('a pause outlasts a restart, and an operation reaches exporters that are just starting', async () => {
  const clock = new FileClock();
  await writePauseFile(clock.directory, 'PAUSED');
  const { exporting, directors } = await open({ directory: clock.directory }, clock);
  expect(exporting.pauses).toEqual({ exportingPause: 'PAUSED' });
  exporting.leads(true);
  await exporting.operate('resume-exporting');
  expect([exporting.pauses, await readPauseFile(clock.directory)]).toEqual([{}, 'EXPORTING']);
  for (const { operate } of [directors.own, directors.led])
    expect(operate).toHaveBeenCalledWith('resume-exporting');
});
