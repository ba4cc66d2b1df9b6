// A lasting bulk load runs at the pace of the history, and nothing else waits for the history (spec 15 §7).
import { expect, test } from 'vitest';
import { HistoryBacklog } from '../../src/flow-control/history-backlog.js';

const TICK_MS = 10;
const PACE = 30_000;

/** The rates are for a second, and functions of the time. A pace of `undefined` is a read model that is known to have stopped. */
function run({
  starts,
  recordsPerStart = 30,
  timers = () => 0,
  pace = () => PACE,
  reportMs = 200,
  seconds = 120,
}) {
  const backlog = new HistoryBacklog();
  let [logPosition, written, reported, dueStarts, accepted, shed, longestLateLag] = [0, 0, 0, 0, 0, 0, 0];
  const write = (records, isOfStart) => {
    logPosition += records;
    backlog.written(records, isOfStart);
  };
  for (let atMs = 0; atMs < seconds * 1000; atMs += TICK_MS) {
    const second = atMs / 1000;
    const inTick = (rate) => ((rate(second) ?? 0) * TICK_MS) / 1000;
    written = Math.min(written + inTick(pace), logPosition);
    if (atMs % reportMs === 0) reported = written;
    const historyPosition = pace(second) === undefined ? undefined : reported;
    const observe = () => backlog.observe({ logPosition, historyPosition, partitionCount: 1 }, atMs);
    write(inTick(timers), false);
    observe();
    for (dueStarts += inTick(starts); dueStarts >= 1; dueStarts -= 1) {
      if (backlog.isFull) shed += 1;
      else {
        accepted += 1;
        backlog.started();
        write(recordsPerStart, true);
      }
      observe();
    }
    if (second > seconds / 2) longestLateLag = Math.max(longestLateLag, (logPosition - written) / PACE);
  }
  return { accepted, shed, longestLateLag, shareOfPace: written / (PACE * seconds) };
}

test.each([
  ['four times the pace', { starts: () => 4_000 }],
  ['a little more than the pace', { starts: () => 1_080 }],
  ['a few starts with long loops', { starts: () => 5, recordsPerStart: 20_000 }],
  ['rare and very large starts', { starts: () => 0.8, recordsPerStart: 50_000 }],
  ['a history with long transactions', { starts: () => 4_000, reportMs: 600 }],
])('a bulk load keeps the history busy and at most three seconds behind, with %s', (_, load) => {
  const { longestLateLag, shareOfPace } = run(load);
  expect(longestLateLag).toBeLessThan(3);
  expect(shareOfPace).toBeGreaterThan(0.9);
});

test('the lag that a pause has left shrinks during a bulk load', () => {
  const pace = (second) => (second < 10 ? undefined : PACE);
  expect(run({ starts: () => 2_000, pace }).longestLateLag).toBeLessThan(3);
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
