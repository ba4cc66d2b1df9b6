// Activations go only to partitions that may have jobs, and still no job is missed (ADR 28). All times are virtual.
import { openGateway } from '@grevy/gateway';
import { partitionOfKey } from '@grevy/protocol';
import { describe, expect, onTestFinished, test } from 'vitest';
import { LiveProduct } from '../src/safeguards/live-product.js';
import { JOB_TYPE } from '../src/safeguards/ordinary-worker.js';
import { ONE_TASK } from '../src/safeguards/safeguards.js';
import { Trial } from '../src/safeguards/trial.js';

const SEEDS = Array.from({ length: Number(process.env['GREVY_RANDOM_RUNS'] ?? 1) }, (_, index) => index + 1);
const TENANTS = ['<default>'];
const POLL = { jobType: JOB_TYPE, worker: 'w', timeoutMs: 600_000, maxJobs: 32, waitMs: 10_000 };

/** Instances start through the gateway of broker 0. The workers use further gateways, whose requests are counted. */
async function cluster(seed: number, partitions = 3, brokers = 3, kind = 'polls') {
  const product = new LiveProduct({ brokers, partitions, hasAuthorizations: false, hasTenants: false }, seed);
  onTestFinished(() => product.close());
  const { time } = product;
  const trial = new Trial(product, true, kind);
  const records = [];
  const run = async (work) => {
    let isSettled = false;
    work.finally(() => (isSettled = true)).catch(() => undefined);
    expect(await time.runUntil(() => isSettled, 120_000)).toBe(true);
    return work;
  };
  await product.start((record) => {
    records.push(record);
    trial.read(record);
  });
  await run(trial.deploy(ONE_TASK));
  await time.runFor(1000);
  const serverOf = (nodeId: number) => product.brokers.servers.find((each) => each.nodeId === nodeId);
  return {
    product,
    time,
    trial,
    records,
    run,
    serverOf,
    gatewayAt: (nodeId: number) => gatewayOf(serverOf(nodeId)),
  };
}

function gatewayOf({ cluster: { bus }, process }) {
  const gateway = { sent: [], jobs: [], losesAnnouncements: false, rejectsQueries: false, poll, work };
  const { longPolling } = openGateway({
    runtime: process,
    bus: {
      topology: () => bus.topology(),
      onTopologyChange: (listener) => bus.onTopologyChange(listener),
      onReconnect: (listener) => bus.onReconnect(listener),
      // No job is offered, so that polls depend on announcements and queries alone.
      openJobStream: () => ({ close: () => undefined }),
      onJobsAvailable: (listener) =>
        bus.onJobsAvailable((...announced) => gateway.losesAnnouncements || listener(...announced)),
      async send(request, timeoutMs) {
        if (request.valueType.startsWith('JOB_'))
          gateway.sent.push({ ...request, atMs: process.monotonicMs() });
        if (gateway.rejectsQueries && request.value.polls?.length > 0)
          return { kind: 'failed', code: 'RESOURCE_EXHAUSTED' };
        return bus.send(request, timeoutMs);
      },
    },
  }).services;
  function poll(changes = {}) {
    const request = {
      ...POLL,
      fetchVariables: [],
      tenantIds: TENANTS,
      authorizedTenants: TENANTS,
      ...changes,
    };
    const jobs = [];
    const send = (batch) => [jobs, gateway.jobs].forEach((list) => list.push(...batch));
    return new Promise((resolve, fail) =>
      longPolling.serve({ request, client: { gone: false, send, complete: () => resolve(jobs), fail } }),
    );
  }
  async function work(changes = {}) {
    for (;;) await poll(changes).then(() => process.sleep(changes.waitMs === 0 ? 1000 : 0));
  }
  return gateway;
}

describe.each(SEEDS)('seed %i', (seed) => {
  test('idle workers write no record, and 100 job types cost as many requests as one', async () => {
    const { time, trial, records, run, gatewayAt } = await cluster(seed, 3, 3, 'streams and polls');
    const [many, one] = [gatewayAt(1), gatewayAt(2)];
    records.length = 0;
    await run(trial.openWorkers({ capacity: 4, handlerMs: 1, timeoutMs: 60_000 }));
    void one.work();
    for (let type = 0; type < 100; type += 1) {
      void many.work({ jobType: `idle-${type}` });
      await time.runFor(100);
    }
    many.sent.length = one.sent.length = 0;

    await time.runFor(60_000);

    expect(records).toEqual([]);
    for (const { sent } of [many, one]) expect(sent.length).toBeLessThanOrEqual(7 * 3);
  });

  test.each([3, 48])('one job costs one request among %i partitions', async (partitions) => {
    const { time, trial, run, gatewayAt } = await cluster(seed, partitions, 1);
    const gateway = gatewayAt(0);
    for (const worker of 'abc') void gateway.work({ worker });
    await time.runFor(500);
    gateway.sent.length = 0;

    await run(trial.start(10, 300));
    await time.runFor(500);

    expect(gateway.jobs).toHaveLength(10);
    expect(gateway.sent).toHaveLength(10);
  });

  test('a worker of another tenant stops activating for the announcements of its job type', async () => {
    const { time, trial, run, gatewayAt } = await cluster(seed);
    const gateway = gatewayAt(1);
    void gateway.work({ tenantIds: ['other'] });
    await time.runFor(500);

    await run(trial.start(30, 500));

    expect(gateway.sent.filter(({ intent }) => intent === 'ACTIVATE')).toHaveLength(3);
  });

  test.each([false, true])(
    'a poll that does not wait finds each acknowledged job (queries are rejected: %s)',
    async (rejectsQueries) => {
      const { trial, run, gatewayAt } = await cluster(seed, 6);
      const gateway = Object.assign(gatewayAt(1), { losesAnnouncements: true, rejectsQueries });

      for (const count of [1, 1, 4, 13]) {
        gateway.sent.length = 0;
        expect(await run(trial.start(count).then(() => gateway.poll({ waitMs: 0 })))).toHaveLength(count);
        const queries = gateway.sent.filter(({ intent }) => intent === 'QUERY');
        expect(new Set(queries.map(({ atMs }) => atMs)).size).toBe(1);
      }
    },
  );

  test.each([2000, 10_000, 600_000])(
    'a poll of %i ms gets a job whose announcement was lost',
    async (waitMs) => {
      const { time, trial, run, gatewayAt } = await cluster(seed);
      const gateway = Object.assign(gatewayAt(1), { losesAnnouncements: true });
      void gateway.poll({ waitMs });
      await time.runFor(200);

      await run(trial.start(1));
      await time.runFor(10_000);

      expect(gateway.jobs).toHaveLength(1);
    },
  );

  test('the jobs from a broken connection arrive after the reconnection, before the next probe', async () => {
    const { product, time, trial, run, serverOf, gatewayAt } = await cluster(seed);
    const { network } = product.brokers.simulated;
    const gateway = gatewayAt(1);
    void gateway.work();
    await time.runFor(200);

    network.cut(serverOf(2).process, serverOf(1).process);
    await run(trial.start(3));
    await time.runFor(100);
    expect(gateway.jobs).toHaveLength(2);
    network.heal();
    await time.runFor(4000);

    expect(gateway.jobs).toHaveLength(3);
  });

  test('the jobs of a failed leader arrive after the failover, before the next probe', async () => {
    const { product, time, trial, run, serverOf, gatewayAt } = await cluster(seed);
    const gateway = Object.assign(gatewayAt(1), { losesAnnouncements: true });
    void gateway.work();
    await time.runFor(200);
    await run(trial.start(3));

    await product.brokers.stop(serverOf(2), true);
    await time.runFor(4000);

    expect(gateway.jobs.map(({ key }) => partitionOfKey(key))).toContain(3);
  });

  test.each([0, 25_000])(
    'no partition starves under a worker that needs %i ms for a job',
    async (handlerMs) => {
      const { time, trial, run, gatewayAt } = await cluster(seed);
      const gateway = gatewayAt(1);
      await run(trial.start(30));

      for (let count = 0; count < 6; count += 1) {
        await run(gateway.poll({ maxJobs: 1 }));
        await time.runFor(handlerMs);
      }

      expect(gateway.jobs.map(({ key }) => partitionOfKey(key)).sort()).toEqual([1, 1, 2, 2, 3, 3]);
    },
  );

  test('an invalid poll is rejected although its type is known to have no jobs', async () => {
    const { run, gatewayAt } = await cluster(seed);
    const gateway = gatewayAt(1);
    await run(gateway.poll({ waitMs: 0 }));

    await expect(run(gateway.poll({ timeoutMs: 0 }))).rejects.toThrow('timeout to be greater than zero');
    await expect(run(gateway.poll({ jobType: '' }))).rejects.toThrow('type to be present');
  });

  test('a policy learns of demand from queries', async () => {
    const { time, trial, records, run, gatewayAt } = await cluster(seed);
    const gateway = gatewayAt(1);
    await run(trial.setPolicy({ maxActive: 2 }));
    await time.runFor(500);
    // While this is the only known worker, no partition asks for permits.
    void gateway.work({ restriction: { processIds: ['another'] } });
    await time.runFor(500);
    await run(trial.start(6));
    await time.runFor(1000);
    records.length = 0;
    await time.runFor(45_000);
    expect(records).toEqual([]);

    void gateway.work();
    await time.runFor(1000);

    expect(gateway.jobs).toHaveLength(2);
  });

  test.each(['polls', 'streams and long-polls'])(
    'last attempts do not hold up other jobs at a worker that %s',
    async (kind) => {
      const { time, trial, run, gatewayAt } = await cluster(seed, 3, 1, kind);
      const gateway = gatewayAt(0);
      await run(trial.setPolicy({ maxTimeouts: 3 }));
      await run(trial.start(32));
      const suspects = new Set(trial.healthy);
      for (let timeouts = 0; timeouts < 2; timeouts += 1) {
        expect(await run(gateway.poll({ timeoutMs: 1000, waitMs: 0 }))).toHaveLength(32);
        await time.runFor(5000);
      }
      await run(trial.start(20));

      await run(trial.openWorkers({ capacity: 32, handlerMs: 800, timeoutMs: 60_000 }));
      await time.runFor(3000);
      expect([...trial.completed].filter((key) => !suspects.has(key))).toHaveLength(20);
      await time.runFor(32_000);
      expect(trial.completed.size).toBe(52);
    },
  );

  test('a client that only streams gets its whole capacity within a few durations of its handler', async () => {
    const { time, trial, run } = await cluster(seed, 3, 1, 'only streams');
    await run(trial.start(400, 5));

    await run(trial.openWorkers({ capacity: 32, handlerMs: 4000, timeoutMs: 60_000 }));
    await time.runFor(35_000);

    expect(trial.completed.size).toBeGreaterThan(140);
  });
});
