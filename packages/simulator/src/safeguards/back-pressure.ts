/** Workloads that back-pressure must not harm: ordinary load on an ordinary disk, and a quiet process beside a flood. */
import { JOB_TYPE } from './ordinary-worker.js';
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

/** Fifteen starts a second. */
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

export const BACK_PRESSURE: Readonly<Record<string, Safeguard>> = {
  'back-pressure on a flood beside a quiet process': {
    partitions: 1,
    settings: {
      ZEEBE_BROKER_BACKPRESSURE_AIMD_INITIALLIMIT: '4',
      ZEEBE_BROKER_BACKPRESSURE_AIMD_MAXLIMIT: '4',
    },
    settingsWithout: WITH_DEFAULTS.settingsWithout,
    async run(trial) {
      // With such a disk, the limit admits at most 40 commands a second.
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
  'back-pressure with syncs of 2 to 14 ms': steadyStarts(2, 14, 500, 8),
  'back-pressure with syncs of 200 to 400 ms': steadyStarts(200, 400, 100, 30),
};
