/** Each safeguard of the product, with a healthy workload that it must not harm. */
import type { Dice } from '../explorer/dice.js';
import { JOB_TYPE, type WorkerKind, type WorkerPlan } from './ordinary-worker.js';
import type { Policy, Trial } from './trial.js';

export interface Safeguard {
  /** The model to deploy, which must contain the process `order`. The default is `ONE_TASK`. */
  readonly model?: string;
  /** The number of partitions, which is three by default. */
  readonly partitions?: number;
  /** The environment variables for the run with the safeguard. `settingsWithout` has those for the run without it. */
  readonly settings?: Readonly<Record<string, string>>;
  readonly settingsWithout?: Readonly<Record<string, string>>;
  readonly needsHistory?: boolean;
  /** If set, each replica gets a read model that writes at most this many records per second. */
  readonly historyRecordsPerSecond?: number;
  /** The kinds of workers to test, by default all. One kind is enough if the delivery of jobs does not matter. */
  readonly workerKinds?: readonly WorkerKind[];
  /** Runs the workload, and resolves when all of its work has been started. */
  run(trial: Trial, dice: Dice): Promise<void>;
}

export const ONE_TASK = `process order
  start: startEvent
  charge: serviceTask type=${JOB_TYPE}
  f1: start -> charge`;

const LOOP_AFTER_SIGNAL = `process order
  start: startEvent
  wait: intermediateCatchEvent signal=go
  add: scriptTask script="=n + (if rows = null then 1 else rows[n + 1].amount)" result=n
  enough: exclusiveGateway default=back
  end: endEvent
  f1: start -> wait
  f2: wait -> add
  f3: add -> enough
  f4: enough -> end if "=n >= rounds"
  back: enough -> add`;

function smallWorkers(dice: Dice): readonly WorkerPlan[] {
  return dice.times(1, 3, () => ({
    capacity: dice.integer(1, 4),
    handlerMs: dice.integer(250, 400),
    timeoutMs: 4000,
  }));
}

/**
 * Returns the workload for a paused job policy. Instances arrive no faster than the slowest worker handles them, so only the
 * pause causes a backlog.
 */
function pause(policy: Policy): Safeguard {
  return {
    async run(trial, dice) {
      await trial.setPolicy({ ...policy, paused: true });
      await trial.openWorkers(...smallWorkers(dice));
      await trial.start(120, 500);
      await trial.setPolicy({ ...policy, paused: false });
    },
  };
}

function loopBudget(instances: number, rounds: number, hasRows: boolean): Safeguard {
  const rows = hasRows
    ? Array.from({ length: rounds }, (_, id) => ({ id, amount: 1, text: 'x'.repeat(55) }))
    : null;
  return {
    model: LOOP_AFTER_SIGNAL,
    partitions: 1,
    workerKinds: ['polls'],
    settingsWithout: { GREVY_ENGINE_MAXLOOPSTEPS: '1000000000' },
    async run(trial) {
      await trial.start(instances, 1, { n: 0, rounds, rows });
      await trial.product.require({ api: 'grpc', operation: 'BroadcastSignal', body: { signalName: 'go' } });
    },
  };
}

export const SAFEGUARDS: Readonly<Record<string, Safeguard>> = {
  'a pause': pause({}),
  'a pause with maxTimeouts': pause({ maxTimeouts: 2 }),
  'maxTimeouts in a burst': {
    async run(trial, dice) {
      await trial.setPolicy({ maxTimeouts: 1 });
      await trial.openWorkers(...smallWorkers(dice));
      await trial.start(120);
    },
  },
  'maxTimeouts beside a job that crashes its worker': {
    async run(trial, dice) {
      await trial.setPolicy({ maxTimeouts: dice.integer(2, 3) });
      await trial.start(7);
      await trial.start(1, 0, { fault: 'crashes' });
      await trial.start(12);
      await trial.openWorkers({ capacity: 32, handlerMs: 50, timeoutMs: 2000 });
      while (trial.isGuarded && trial.withIncident.size === 0) await trial.product.sleep(1000);
    },
  },
  'maxTimeouts beside jobs that hang': {
    async run(trial) {
      await trial.setPolicy({ maxTimeouts: 2 });
      await trial.openWorkers({ capacity: 32, handlerMs: 50, timeoutMs: 2000 });
      await trial.start(3, 0, { fault: 'hangs' });
      await trial.start(30, 300);
      while (trial.isGuarded && trial.withIncident.size < 3) await trial.product.sleep(1000);
    },
  },
  'maxActive beside a worker that hangs': {
    async run(trial, dice) {
      await trial.setPolicy({ maxActive: 3 });
      const plan = () => ({ capacity: 1, handlerMs: dice.integer(20, 400), timeoutMs: 600_000 });
      await trial.openWorkers(...dice.times(2, 3, plan));
      await trial.start(1, 0, { fault: 'hangs' });
      await trial.start(30, dice.oneOf([0, 300]));
    },
  },
  'a rate with large jobs': {
    async run(trial, dice) {
      await trial.setPolicy({ rate: { activations: 60, periodMs: 3_600_000 } });
      await trial.openWorkers({ capacity: dice.integer(1, 4), handlerMs: 400, timeoutMs: 60_000 });
      await trial.start(60, 0, { text: 'x'.repeat(10_000) });
    },
  },
  'the loop budget, with 500 instances that one signal wakes': loopBudget(500, 120, false),
  'the loop budget, with large variables': loopBudget(1, 1500, true),
  'a quota of documents that is used up': {
    settings: { GREVY_DOCUMENTS_QUOTA_OTHERCALLER: '100KB' },
    async run(trial, dice) {
      await trial.openWorkers(...smallWorkers(dice));
      const parts = [{ name: 'file', fileName: 'scan.txt', text: 'x'.repeat(60_000) }];
      const upload = { api: 'rest', operation: 'POST /documents', parts } as const;
      const scan = await trial.product.require(upload);
      const { isSuccess } = await trial.product.send(upload);
      if (isSuccess && trial.isGuarded) throw new Error('The quota was not reached.');
      await trial.start(10, 500, { scan });
    },
  },
  'the erasure of other cases': {
    needsHistory: true,
    async run(trial, dice) {
      await trial.openWorkers(...smallWorkers(dice));
      await trial.start(8, 500);
      const ended = trial.isGuarded ? [...trial.completed].slice(0, 4) : [];
      const erase = async (processInstanceKey: string, index: number) => {
        await trial.product.sleep(1000 * (index + 1));
        const operation = 'POST /grevy/process-instances/{processInstanceKey}/erasure';
        await trial.product.require({ api: 'rest', operation, path: { processInstanceKey }, body: {} });
      };
      await Promise.all([trial.start(12, 500), ...ended.map(erase)]);
    },
  },
};
