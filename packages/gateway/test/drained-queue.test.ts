/** A worker that has taken the last jobs asks again at once. */
import { describe, expect, test } from 'vitest';
import { PollQueue } from '../src/jobs/poll-queue.js';
import { DRAINED_QUEUE_MS } from '../src/limits.js';

const SETTINGS = { enabled: true, timeoutMs: 10_000, probeTimeoutMs: 600_000, minEmptyResponses: 3 };

/** A queue whose first round has delivered jobs; later rounds never end. */
async function given({ drained = true, hasNewsDuringRound = false } = {}) {
  const timers = new Set();
  const runtime = {
    monotonicMs: () => 0,
    after(delayMs, callback) {
      const timer = { delayMs, callback };
      timers.add(timer);
      return { cancel: () => timers.delete(timer) };
    },
  };
  const seen = { rounds: 0, isEmptied: false };
  const runRound = () =>
    ++seen.rounds === 1
      ? Promise.resolve({ kind: 'delivered', satisfied: false, drained })
      : new Promise(() => undefined);
  const queue = new PollQueue(
    { tenantIds: [], processIds: undefined, withLease: false },
    SETTINGS,
    runRound,
    () => (seen.isEmptied = true),
    runtime,
  );
  const poll = (request = {}) =>
    new Promise((complete) => {
      queue.add({ request: { maxJobs: 2, timeoutMs: 1, waitMs: 10_000, ...request }, client: { complete } });
    });
  const first = poll();
  if (hasNewsDuringRound) queue.jobsAvailable();
  await first;
  const endMoment = () => [...timers].find(({ delayMs }) => delayMs === DRAINED_QUEUE_MS).callback();
  return { queue, seen, poll, endMoment };
}

describe('after a round has taken the last jobs', () => {
  test('a long poll waits without a round until a job is announced', async () => {
    const { queue, seen, poll } = await given();
    void poll();
    expect(seen.rounds).toBe(1);

    queue.jobsAvailable();

    expect(seen.rounds).toBe(2);
  });

  test('a long poll runs after a moment, in case news was lost', async () => {
    const { seen, poll, endMoment } = await given();
    void poll();

    endMoment();

    expect(seen.rounds).toBe(2);
  });

  test('the queue is dropped after that moment if nobody has asked', async () => {
    const { seen, endMoment } = await given();
    expect(seen.isEmptied).toBe(false);

    endMoment();

    expect(seen).toEqual({ rounds: 1, isEmptied: true });
  });

  test.each([
    ['does not wait', {}, { waitMs: 0 }],
    ['is invalid', {}, { timeoutMs: 0 }],
    ['follows a round in which a partition failed', { drained: false }, {}],
    ['follows a round during which a job was announced', { hasNewsDuringRound: true }, {}],
  ])('a poll runs at once if it %s', async (_name, round, request) => {
    const { seen, poll } = await given(round);

    void poll(request);

    expect(seen.rounds).toBe(2);
  });
});
