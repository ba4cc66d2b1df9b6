/** Which copies of a log a leader tells of. */
import { VirtualRuntime } from '@grevy/runtime';
import { expect, test } from 'vitest';
import { REPLICA_CHECK_PERIOD_MS } from '../src/limits.js';
import { StreamReplicaMonitor } from '../src/replicas/stream-replica-monitor.js';

/** @param lags of one copy at each look; undefined when it has everything */
async function linesFor(lags: readonly (number | undefined)[], isAway = false): Promise<readonly string[]> {
  const runtime = new VirtualRuntime();
  const lines: string[] = [];
  const write = (_fields: object, message: string) => void lines.push(message);
  let lag: number | undefined;
  const monitor = new StreamReplicaMonitor({
    partitionId: 2,
    runtime,
    logger: { info: write, warn: write },
    missingReplicas: () => Promise.resolve(lag === undefined ? [] : [{ server: 'broker-1', lag, isAway }]),
  });
  for (lag of lags) {
    runtime.advance(REPLICA_CHECK_PERIOD_MS);
    await Promise.resolve();
  }
  monitor.stop();
  return lines;
}

test('given a copy that comes no closer for a minute, then that is said, and so is its return', async () => {
  expect(await linesFor([5, 5, 6, 9, 9, 20, 31, 12, undefined])).toEqual([
    'The replica of partition 2 on broker-1 has been 31 entries behind for 60 s: do not stop another broker',
    'The replica of partition 2 on broker-1 has caught up',
  ]);
});

test('given a copy that is away, then that is said once a minute', async () => {
  expect(await linesFor(Array<number>(13).fill(0), true)).toEqual([
    expect.stringContaining('has been down for 60 s'),
    expect.stringContaining('has been down for 120 s'),
  ]);
});

test.each([
  ['catches up slowly', [900, 800, 700, 600, 500, 400, 300, 200, undefined]],
  ['is a little behind under load', [1, 2, 2, 1, 3, 4, undefined, 1, 1, 2]],
])('given a copy that %s, then nothing is said', async (_, lags) => {
  expect(await linesFor(lags)).toEqual([]);
});
