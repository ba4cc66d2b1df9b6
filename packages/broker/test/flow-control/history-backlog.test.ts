// A lasting bulk load runs at the pace of the history, and nothing else waits for the history (spec 15 §7).
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { propertyTest, tableTest } from '@grevy/test-support/cases/quick-and-long';
import { HistoryBacklog } from '../../src/flow-control/history-backlog.js';

const TICK_MS = 10;
const PACE = 30_000;
const MAX_BATCH_RECORDS = 400;

/** The rates are for a second, and functions of the time. A pace of `undefined` is a read model that is known to have stopped. */
function run({
  starts,
  recordsPerStart = 30,
  /** Of the first batch; a loop writes the others. */
  recordsAtOnce = Math.min(recordsPerStart, MAX_BATCH_RECORDS),
  recordsOfJobs = 0,
  timers = () => 0,
  pace = () => PACE,
  reportMs = 200,
  seconds = 120,
  partitionCount = 1,
}) {
  const backlog = new HistoryBacklog();
  let [logPosition, written, reported, dueStarts, accepted, shed, longestLateLag] = [0, 0, 0, 0, 0, 0, 0];
  const shedSeconds = new Set();
  const write = (records, cause) => {
    logPosition += records;
    backlog.written(records, cause);
  };
  for (let atMs = 0; atMs < seconds * 1000; atMs += TICK_MS) {
    const second = atMs / 1000;
    const inTick = (rate) => ((rate(second) ?? 0) * TICK_MS) / 1000;
    written = Math.min(written + inTick(pace), logPosition);
    if (atMs % reportMs === 0) reported = written;
    const historyPosition = pace(second) === undefined ? undefined : reported;
    const observe = () => backlog.observe({ logPosition, historyPosition, partitionCount }, atMs);
    write(inTick(timers), 'other');
    observe();
    for (dueStarts += inTick(starts); dueStarts >= 1; dueStarts -= 1) {
      if (backlog.isFull) {
        shed += 1;
        shedSeconds.add(Math.floor(second));
      } else {
        accepted += 1;
        write(recordsAtOnce, 'start');
        write(recordsPerStart - recordsAtOnce, 'loop');
        write(recordsOfJobs, 'other');
      }
      observe();
    }
    if (second > seconds / 2) longestLateLag = Math.max(longestLateLag, (logPosition - written) / PACE);
  }
  return { accepted, shed, shedSeconds, longestLateLag, shareOfPace: written / (PACE * seconds) };
}

tableTest([
  ['four times the pace', { starts: () => 4_000 }],
  ['a little more than the pace', { starts: () => 1_080 }],
  ['a few starts with long loops', { starts: () => 5, recordsPerStart: 20_000 }],
  ['rare and very large starts', { starts: () => 0.8, recordsPerStart: 50_000 }],
  ['small starts whose workers return data', { starts: () => 80, recordsPerStart: 12, recordsOfJobs: 500 }],
  [
    'a few starts with thousands of variables',
    { starts: () => 20, recordsPerStart: 3_000, recordsAtOnce: 3_000 },
  ],
  ['a history with long transactions', { starts: () => 4_000, reportMs: 600 }],
])('a bulk load keeps the history busy and at most three seconds behind, with %s', (_, load) => {
  const { longestLateLag, shareOfPace } = run(load);
  expect(longestLateLag).toBeLessThan(3);
  expect(shareOfPace).toBeGreaterThan(0.9);
});

test('the lag that a pause has left shrinks during a bulk load', { tags: 'long' }, () => {
  const pace = (second) => (second < 10 ? undefined : PACE);
  expect(run({ starts: () => 2_000, pace }).longestLateLag).toBeLessThan(3);
});

test.each([
  ['each transaction takes 12 s', { pace: (second) => (second < 20 ? PACE : 5_000), reportMs: 12_000 }, 75],
  ['each transaction takes 3 s', { pace: () => 5_000, reportMs: 3_000, starts: () => 400 }, 25],
  ['it becomes slow', { pace: (second) => (second < 20 ? PACE : second % 14 < 2 ? PACE : 0) }, 20],
  ['the starts are long loops', { starts: () => 5, recordsPerStart: 20_000, reportMs: 3_000 }, 25],
])('shedding goes on at a slow disk, if %s', (_, load, fromSecond) => {
  const { shedSeconds } = run({ starts: () => 2_000, seconds: 200, ...load });
  expect([...shedSeconds].filter((second) => second >= fromSecond).length).toBeGreaterThan(
    0.9 * (200 - fromSecond),
  );
});

test('the lag stays bounded if the disk stalls for most of the time', { tags: 'long' }, () => {
  const pace = (second) => (second < 20 || second % 14 < 2 ? PACE : 0);
  expect(run({ starts: () => 2_000, pace, seconds: 600 }).longestLateLag).toBeLessThan(3);
});

test('a break in a bulk load does not end the shedding while the lag is large', () => {
  const starts = (second) => (second < 30 || (second >= 40 && second < 42) ? 2_000 : 0);
  const timers = (second) => (second < 30 ? 3 * PACE : 0);
  expect(run({ starts, timers }).shedSeconds).toContain(41);
});

test.each([
  ['a burst on top of most of the pace', { starts: (second) => (second < 1 ? 4_000 : 800) }],
  [
    'a burst of starts with many variables',
    { starts: (second) => (second < 4 ? 1_000 : 0), recordsPerStart: 120 },
  ],
  ['bursts of 5,000 starts', { starts: (second) => (second % 20 < 1 ? 5_000 : 15) }],
  [
    'most of the pace after a pause',
    { starts: () => 900, pace: (second) => (second < 40 ? undefined : PACE) },
  ],
  [
    'a history that hangs for a while',
    { starts: () => 900, pace: (second) => (second % 60 > 45 ? 0 : PACE) },
  ],
  [
    'a history that stalls again and again',
    { starts: () => 200, pace: (second) => (second % 10 > 4 ? 0 : PACE) },
  ],
  [
    'a history that hangs while it catches up',
    {
      starts: () => 700,
      pace: (second) => (second < 30 ? undefined : second > 40 && second < 70 ? 0 : PACE),
    },
  ],
  [
    'the guaranteed starts, with 200 variables, beside a worker that returns after an outage',
    { starts: () => 30, recordsPerStart: 230, timers: (second) => (second < 40 ? 3 * PACE : 0) },
  ],
  ['a bulk load while the history cannot be written', { starts: () => 4_000, pace: () => undefined }],
  ['ordinary starts beside a flood of timers', { starts: () => 25, timers: () => 3 * PACE }],
  ['ordinary starts beside a history that crawls', { starts: () => 25, pace: () => 100 }],
])('nothing is shed with %s', (_, load) => {
  expect(run(load).shed).toBe(0);
});

test('a burst after a bulk load is accepted again', () => {
  const withBurst = (size) =>
    run({ starts: (second) => (second < 30 ? 4_000 : second >= 60 && second < 61 ? size : 0) });
  expect(withBurst(5_000).accepted - withBurst(0).accepted).toBe(5_000);
});

propertyTest('no sequence of readings breaks an invariant', { quick: 10, full: 100 }, async (numRuns) => {
  const step = fc.record({
    elapsedMs: fc.constantFrom(-5, 0, 1, 200, 1_000, 12_000),
    progress: fc.constantFrom(0, 0, 1, 500, 30_000, 30_000, -100, 3e9, undefined),
    records: fc.constantFrom(0, 1, 40_000, 1e6),
    cause: fc.constantFrom('start', 'loop', 'other'),
  });
  let congestedSteps = 0;
  await fc.assert(
    fc.property(
      fc.array(step, { size: 'large' }),
      fc.integer({ min: 1, max: 24 }),
      (steps, partitionCount) => {
        const backlog = new HistoryBacklog();
        let [atMs, logPosition, position] = [0, 0, 0];
        for (const { elapsedMs, progress, records, cause } of steps) {
          backlog.written(records, cause);
          logPosition += records + (progress === 3e9 ? progress : 0);
          const historyPosition = progress === undefined ? undefined : (position += progress);
          backlog.observe({ logPosition, historyPosition, partitionCount }, (atMs += elapsedMs));
          congestedSteps += Number(backlog.isCongested);
        }
      },
    ),
    { numRuns },
  );
  expect(congestedSteps).toBeGreaterThan(0);
});

test.each([1, 3, 10])('%i partitions together guarantee 30 starts a second', (partitionCount) => {
  const flood = { starts: () => 100, timers: () => 3 * PACE, partitionCount };
  const acceptedIn = (seconds) => run({ ...flood, seconds }).accepted;

  const perSecond = (acceptedIn(40) - acceptedIn(20)) / 20;

  expect(perSecond * partitionCount).toBeCloseTo(30, 0);
});

test('each partition tolerates only its part of a burst', () => {
  const burst = { starts: (second) => (second < 1 ? 5_000 : 100), seconds: 5 };

  expect(run({ ...burst, partitionCount: 1 }).shed).toBe(0);
  expect(run({ ...burst, partitionCount: 10 }).shed).toBeGreaterThan(0);
});
