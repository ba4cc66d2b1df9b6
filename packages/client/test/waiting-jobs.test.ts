// A worker starts no handler on a lease that has run down while the job waited.
import { VirtualRuntime } from '@grevy/runtime';
import { expect, it } from 'vitest';
import { GatewayError, JobWorker } from '../src/index.js';
import { gatewayWithoutStreams, job } from './job-gateway.js';

/** Streams jobs that all have the same deadline, on a clock that is far from the worker's. A handler takes 40% of a lease. */
async function eventsOf(options: object, { intervalMs = 0, renewalError = undefined } = {}) {
  const runtime = new VirtualRuntime();
  const sleep = (durationMs: number) => new Promise((resolve) => runtime.after(durationMs, resolve));
  const events: string[] = [];
  const gateway = {
    ...gatewayWithoutStreams(() => []),
    runtime,
    async *streamActivatedJobs() {
      for (const key of ['1', '2', '3', '4']) {
        yield job(key);
        if (intervalMs > 0) await sleep(intervalMs);
      }
      await sleep(3_600_000);
    },
    async updateJobTimeout({ jobKey }) {
      if (renewalError !== undefined) throw new GatewayError('UpdateJobTimeout', renewalError, 'no');
      events.push(`renew ${jobKey}`);
    },
  };
  const handler = async ({ key }) => {
    events.push(`run ${key}`);
    await sleep(4000);
  };
  const worker = new JobWorker(gateway, {
    type: 'work',
    stream: true,
    autoComplete: true,
    timeoutMs: 10_000,
    handler,
    ...options,
  });
  while (runtime.monotonicMs() < 60_000) {
    await new Promise((resolve) => setImmediate(resolve));
    runtime.runNext();
  }
  expect(worker.jobsActive).toBe(0);
  return events.join(', ');
}

it.each([{ maxJobsActive: 1 }, { concurrency: 1 }])(
  'renews a used lease and skips an expired one, with %o',
  async (options) => {
    expect(await eventsOf(options)).toBe('run 1, renew 2, run 2, renew 3, run 3');
  },
);

it.each([
  ['NOT_FOUND', 'run 1'],
  ['UNIMPLEMENTED', 'run 1, run 2, run 3'],
])('after a renewal that fails with %s, does %s', async (renewalError, expected) => {
  expect(await eventsOf({ maxJobsActive: 1 }, { renewalError })).toBe(expected);
});

it("does not take jobs for old because the broker's clock is pinned", async () => {
  expect(await eventsOf({ maxJobsActive: 1 }, { intervalMs: 8000 })).toBe('run 1, run 2, run 3, run 4');
});
