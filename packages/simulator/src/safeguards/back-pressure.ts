/**
 * Workloads that back-pressure must not harm: ordinary load on an ordinary disk, and a low-volume process while another process
 * overloads the cluster.
 */
import { Violation } from '../explorer/oracle.js';
import { JOB_TYPE, type WorkerPlan } from './ordinary-worker.js';
import type { Safeguard } from './safeguards.js';
import type { Trial } from './trial.js';

const QUIET = `process quiet
  start: startEvent`;

const BILL = `process order
  start: startEvent
  charge: serviceTask type=${JOB_TYPE} loop.inputCollection="=for i in 1..50 return i"
  f1: start -> charge`;

const FOLLOW_UP = `process followUp
  start: startEvent
  send: serviceTask type=${JOB_TYPE} loop.inputCollection="=[1, 2, 3]"
  f1: start -> send`;

const WITH_DEFAULTS = {
  partitions: 1,
  settingsWithout: { ZEEBE_BROKER_BACKPRESSURE_ENABLED: 'false' },
  workerKinds: ['polls'],
} as const;

/** Returns a setup with a slow read model. Each instance writes about 20 records plus 8 for each item, and ends at once. */
const withSlowHistory = (items: number) => ({
  ...WITH_DEFAULTS,
  model: `process order
    start: startEvent
    note: task loop.inputCollection="=for i in 1..${items} return i"
    f1: start -> note`,
  historyRecordsPerSecond: 4000,
});

/**
 * A setup with a slow read model. Each instance writes about 40 records, plus one for each variable from its start or its two
 * jobs.
 */
const WITH_JOBS_AND_SLOW_HISTORY = {
  ...WITH_DEFAULTS,
  model: `process order
    start: startEvent
    check: serviceTask type=${JOB_TYPE}
    charge: serviceTask type=${JOB_TYPE}
    f1: start -> check
    f2: check -> charge`,
  historyRecordsPerSecond: 10_000,
};

const wideVariables = (count: number, value: string) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`field${index}`, value]));

const WORKER_WITH_DATA: WorkerPlan = {
  capacity: 32,
  handlerMs: 100,
  timeoutMs: 60_000,
  result: (jobKey) => wideVariables(70, jobKey),
};

/**
 * The minimum time by which the read model must lag behind the log in a bulk load test. A smaller lag means that the load was too
 * light to test back-pressure.
 */
const MIN_HISTORY_LAG_MS = 500;
const MAX_HISTORY_LAG_MS = 5000;

/** Runs a well-behaved second workload that starts fifteen instances per second. */
async function quietNeighbour(trial: Trial, seconds: number): Promise<void> {
  await trial.deploy(QUIET);
  await trial.atPace(15 * seconds, 1000 / 15, () => trial.create('quiet'));
}

function steadyStarts(
  shortestSyncMs: number,
  longestSyncMs: number,
  perSecond: number,
  seconds: number,
): Safeguard {
  return {
    ...WITH_DEFAULTS,
    async run(trial) {
      trial.product.setSyncs(shortestSyncMs, longestSyncMs);
      await trial.openWorkers({ capacity: 32, handlerMs: 100, timeoutMs: 60_000 });
      await Promise.all([trial.start(perSecond * seconds, 1000 / perSecond), quietNeighbour(trial, seconds)]);
    },
  };
}

function bulkLoad(setUp: Omit<Safeguard, 'run'>, perSecond: number, ...workers: WorkerPlan[]): Safeguard {
  return {
    ...setUp,
    async run(trial) {
      const { product } = trial;
      await trial.openWorkers(...workers);
      trial.flooding.add('order');
      const load = Promise.all([trial.start(40 * perSecond, 1000 / perSecond), quietNeighbour(trial, 40)]);
      await product.sleep(30_000);
      product.history.longestLagMs = 0;
      await load;
      const lagMs = product.history.longestLagMs;
      if (trial.isGuarded && (lagMs < MIN_HISTORY_LAG_MS || lagMs > MAX_HISTORY_LAG_MS))
        throw new Violation('a lasting bulk load runs at the pace of the history', `a lag of ${lagMs} ms`);
    },
  };
}

export const BACK_PRESSURE: Readonly<Record<string, Safeguard>> = {
  'back-pressure on a flood beside a quiet process': {
    partitions: 1,
    settings: {
      ZEEBE_BROKER_BACKPRESSURE_AIMD_INITIALLIMIT: '4',
      ZEEBE_BROKER_BACKPRESSURE_AIMD_MAXLIMIT: '4',
    },
    settingsWithout: WITH_DEFAULTS.settingsWithout,
    async run(trial) {
      // With syncs of 100 ms, the limit of 4 concurrent commands admits at most 40 commands per second.
      trial.product.setSyncs(100, 100);
      trial.flooding.add('order');
      await trial.openWorkers({ capacity: 32, handlerMs: 150, timeoutMs: 60_000 });
      await Promise.all([trial.start(1200, 10), quietNeighbour(trial, 12)]);
    },
  },
  'back-pressure beside a backlog of jobs, on a disk that has become slower': {
    ...WITH_DEFAULTS,
    model: BILL,
    async run(trial) {
      trial.product.setSyncs(20, 20);
      await trial.openWorkers({ capacity: 200, handlerMs: 1000, timeoutMs: 60_000 });
      const sixteenBills = () => trial.start(16);
      await Promise.all([trial.atPace(8, 500, sixteenBills), quietNeighbour(trial, 20)]);
    },
  },
  'back-pressure on handlers that start instances': {
    ...WITH_DEFAULTS,
    async run(trial) {
      await trial.deploy(FOLLOW_UP);
      trial.product.setSyncs(20, 20);
      const work = async (bpmnProcessId: string) => {
        if (bpmnProcessId !== 'order') return;
        const keys = await Promise.all(Array.from({ length: 10 }, () => trial.create('followUp')));
        if (keys.includes(undefined)) throw new Error('A start was rejected.');
      };
      await trial.openWorkers({ capacity: 200, handlerMs: 1000, timeoutMs: 60_000, work });
      await trial.start(100, 30);
    },
  },
  'back-pressure on a bulk load that outruns the history': bulkLoad(withSlowHistory(2), 200),
  'back-pressure on long loops that outrun the history': bulkLoad(withSlowHistory(500), 2),
  'back-pressure on small starts whose workers return more data than the history can write': bulkLoad(
    WITH_JOBS_AND_SLOW_HISTORY,
    80,
    WORKER_WITH_DATA,
  ),
  'back-pressure on ordinary starts with wide variables, while a worker returns after an outage': {
    ...WITH_JOBS_AND_SLOW_HISTORY,
    async run(trial) {
      await trial.start(1200, 10);
      await trial.openWorkers(WORKER_WITH_DATA);
      await Promise.all([trial.start(750, 40, wideVariables(100, 'new')), quietNeighbour(trial, 30)]);
      if (trial.product.history.longestLagMs < MAX_HISTORY_LAG_MS)
        throw new Error('The worker has not outrun the history.');
    },
  },
  'back-pressure on a burst, and on ordinary load while the history catches up': {
    ...withSlowHistory(2),
    async run(trial) {
      await trial.start(2500, 1);
      trial.product.history.stallsUntilMs = trial.product.time.monotonicMs() + 12_000;
      await trial.start(1800, 1000 / 60);
    },
  },
  'back-pressure with syncs of 2 to 14 ms': steadyStarts(2, 14, 500, 8),
  'back-pressure with syncs of 200 to 400 ms': steadyStarts(200, 400, 100, 30),
};
