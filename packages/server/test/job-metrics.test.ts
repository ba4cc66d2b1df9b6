// The metrics of waiting jobs, from the results of a read model.
import { Registry } from '@prometheus-io/client';
import { expect, it } from 'vitest';
import { MAX_MEASURED_JOB_TYPES } from '../src/limits.js';
import { registerJobMetrics } from '../src/metrics/job-metrics.js';

const jobsOf = (type: string, waiting: number) => ({
  type,
  waiting,
  activated: 1,
  backingOff: 0,
  oldestWaitingDate: new Date(1_000).toISOString(),
});

async function scrape(ask: (name: string) => Promise<object[]>, isLeader = true): Promise<string[]> {
  const registry = new Registry();
  registerJobMetrics(registry, {
    readModel: { ask },
    isReporting: () => isLeader,
    clock: { now: () => 61_000 },
  });
  return (await registry.metrics()).split('\n').filter((line) => line.startsWith('grevy_'));
}

it('calls for no workers during a pause', async () => {
  const scope = { tenantId: 't', jobType: 'charge', bpmnProcessId: '', elementId: '' };
  const results = {
    'job-types': [
      {
        ...jobsOf('charge', 9),
        backingOff: 2,
        byElement: [{ ...scope, waiting: 7, activated: 1, oldestMs: 1_000 }],
      },
    ],
    'job-policies': [{ ...scope, policy: { paused: true, maxActive: null, rate: null } }],
  };
  expect((await scrape(async (name) => results[name])).filter((line) => line.includes('charge'))).toEqual([
    'grevy_jobs_waiting{type="charge",reason="worker"} 0',
    'grevy_jobs_waiting{type="charge",reason="pause"} 7',
    'grevy_jobs_waiting{type="charge",reason="backoff"} 2',
    'grevy_jobs_waiting_age_seconds{type="charge",reason="worker"} 0',
    'grevy_jobs_waiting_age_seconds{type="charge",reason="pause"} 60',
    'grevy_jobs_waiting_age_seconds{type="charge",reason="backoff"} 0',
    'grevy_jobs_active{type="charge"} 1',
  ]);
});

it('sums up the smallest types beyond the limit', async () => {
  const types = Array.from({ length: MAX_MEASURED_JOB_TYPES + 2 }, (_, index) =>
    jobsOf(`t${index}`, index + 1),
  );
  const lines = await scrape(async () => types);
  expect(lines).toHaveLength(3 * (MAX_MEASURED_JOB_TYPES + 1));
  expect(lines).toContain('grevy_jobs_waiting{type="(other)",reason="worker"} 3');
});

it('reports 0 without jobs, and nothing on a follower or without a result', async () => {
  expect(await scrape(async () => [])).toContain('grevy_jobs_active{type="(other)"} 0');
  expect(await scrape(async () => [jobsOf('charge', 1)], false)).toEqual([]);
  expect(await scrape(() => Promise.reject(new Error('Partition 2 is down')))).toEqual([]);
});
