/** What happens at the limits that are too high to reach over connections. */
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { describe, expect, test } from 'vitest';
import type { GrpcError } from '../src/index.js';
import { DEFAULT_SETTINGS, MAX_OPEN_JOB_STREAMS, MAX_OPEN_POLLS, StatusCode } from '../src/index.js';
import { UndeliveredJobs } from '../src/jobs/undelivered-jobs.js';
import { ClientJobStreams } from '../src/jobs/client-job-streams.js';
import { LongPolling } from '../src/jobs/long-polling.js';
import { MAX_REMEMBERED_JOB_TYPES } from '../src/limits.js';
import { StartPartitions } from '../src/jobs/start-partitions.js';
import { SILENT } from '../src/logger.js';
import { Partitions } from '../src/routing/partitions.js';
import { NO_JOBS } from './answers.js';
import { ScriptedBus, topologyOf } from '@grevy/test-support/gateway/scripted-bus';

const request = {
  jobType: 'work',
  worker: 'w',
  timeoutMs: 1000,
  maxJobs: 1,
  fetchVariables: [],
  tenantIds: ['<default>'],
  authorizedTenants: ['<default>'],
  waitMs: 600_000,
};

const NO_SECRETS = { activated: () => undefined, inject: <Job>(job: Job) => Promise.resolve(job) };

describe('open polls', () => {
  test(
    'one more than the limit is refused, and again accepted when one has left',
    { tags: 'long' },
    async () => {
      const bus = new ScriptedBus();
      bus.script = () => NO_JOBS;
      const undelivered = new UndeliveredJobs(bus, 1000, SILENT, SYSTEM_RUNTIME);
      const polling = new LongPolling(
        bus,
        new Partitions(bus),
        undelivered,
        NO_SECRETS,
        DEFAULT_SETTINGS,
        SILENT,
        SYSTEM_RUNTIME,
      );
      const errors: GrpcError[] = [];
      const client = {
        gone: false,
        send: () => undefined,
        complete: () => undefined,
        fail: (error: GrpcError) => void errors.push(error),
      };
      const stops = Array.from({ length: MAX_OPEN_POLLS }, () => polling.serve({ request, client }));
      expect(polling.openPolls).toBe(MAX_OPEN_POLLS);

      polling.serve({ request, client });

      expect(errors).toHaveLength(1);
      expect(errors[0]?.code).toBe(StatusCode.RESOURCE_EXHAUSTED);
      expect(errors[0]?.message).toContain(`${MAX_OPEN_POLLS} requests wait at this gateway already`);
      await new Promise((resolve) => setImmediate(resolve)); // the rounds have ended: all wait
      stops[0]?.();
      polling.serve({ request, client });
      expect(polling.openPolls).toBe(MAX_OPEN_POLLS);

      polling.close();
      await new Promise((resolve) => setImmediate(resolve));
      expect(polling.openPolls).toBe(0);
    },
  );
});

describe('open job streams', () => {
  test('one more than the limit is refused', { tags: 'long' }, () => {
    const feeds = { add: () => () => undefined, reported: () => undefined };
    const streams = new ClientJobStreams(new ScriptedBus(), SYSTEM_RUNTIME, NO_SECRETS, feeds, new Set());
    const errors: GrpcError[] = [];
    const spec = { jobType: 'work', worker: 'w', timeoutMs: 1, fetchVariables: [], tenantIds: [] };
    const newClient = () => ({
      gone: false,
      unreadBytes: 0,
      send: () => undefined,
      deliver: () => Promise.resolve(true),
      fail: (error: GrpcError) => void errors.push(error),
    });
    for (let open = 0; open < MAX_OPEN_JOB_STREAMS; open++) streams.serve(spec, newClient());
    expect(errors).toEqual([]);

    streams.serve(spec, newClient());

    expect(errors[0]?.code).toBe(StatusCode.RESOURCE_EXHAUSTED);
    expect(errors[0]?.message).toContain(`${MAX_OPEN_JOB_STREAMS} streams are open at this gateway already`);
  });
});

describe('remembered job types', () => {
  test('the oldest type is forgotten, and starts over at the first partition', () => {
    const bus = new ScriptedBus();
    bus.setTopology(topologyOf(3));
    const table = new Partitions(bus).current();
    if (table === undefined) throw new Error('The cluster is known');
    const start = new StartPartitions();
    start.next('first', table);
    start.next('second', table);

    for (let type = 0; type < MAX_REMEMBERED_JOB_TYPES - 1; type++) start.next(`type-${type}`, table);

    expect(start.next('second', table)).toBe(2);
    expect(start.next('first', table)).toBe(1);
  });
});
