/**
 * Checks that a safeguard, such as a job policy, does not harm a healthy workload. With the safeguard, the work may take longer.
 * But there must be no additional incidents, no jobs that run twice, and no worker that idles while a job is available. Starts
 * may be rejected only for a process that floods the server.
 */
import { seededRandom } from '@grevy/runtime';
import { Dice } from '../explorer/dice.js';
import { Violation } from '../explorer/oracle.js';
import { LiveProduct } from './live-product.js';
import type { WorkerKind } from './ordinary-worker.js';
import { ONE_TASK, type Safeguard } from './safeguards.js';
import { Trial } from './trial.js';

const SAMPLE_MS = 100;
/** The longest time that a worker may idle while a job is available. It exceeds a client's backoff between two polls. */
const MAX_IDLE_MS = 6000;
const MAX_TRIAL_MS = 300_000;

interface Outcome {
  readonly harm: Readonly<Record<(typeof HARMS)[number], number>>;
  readonly longestIdleMs: number;
  readonly hasPolicy: boolean;
}

const HARMS = ['incidents', 'second runs', 'unfinished instances', 'rejected starts'] as const;

/**
 * Runs a workload with a safeguard switched on. If that run shows any harm, the workload is run again without the safeguard.
 * Throws a `Violation` if the run with the safeguard is worse.
 */
export async function checkHealthyWork(safeguard: Safeguard, kind: WorkerKind, seed: number): Promise<void> {
  const guarded = await outcomeOf(safeguard, kind, seed, true);
  // If the run with the safeguard was flawless, the run without it cannot be better, and is skipped.
  if (HARMS.every((harm) => guarded.harm[harm] === 0) && guarded.longestIdleMs <= MAX_IDLE_MS) return;
  const plain = await outcomeOf(safeguard, kind, seed, false);
  for (const harm of HARMS) {
    if (guarded.harm[harm] > plain.harm[harm])
      throw new Violation(
        `a safeguard adds no ${harm}`,
        `${guarded.harm[harm]} instead of ${plain.harm[harm]}`,
      );
  }
  // Even without the safeguard, a worker can be idle while jobs wait in a busy worker's stream. So the idle time of the run
  // without the safeguard is added to the limit, except if the safeguard is a job policy (ADR 28).
  if (guarded.longestIdleMs > MAX_IDLE_MS + (guarded.hasPolicy ? 0 : plain.longestIdleMs))
    throw new Violation('no worker is idle beside a job that it may take', `for ${guarded.longestIdleMs} ms`);
}

async function outcomeOf(
  safeguard: Safeguard,
  kind: WorkerKind,
  seed: number,
  isGuarded: boolean,
): Promise<Outcome> {
  const { partitions = 3, model = ONE_TASK, needsHistory = false } = safeguard;
  const environment = isGuarded ? safeguard.settings : safeguard.settingsWithout;
  const brokers = seed % 3 === 0 ? 3 : 1;
  const product = new LiveProduct(
    { brokers, partitions, hasAuthorizations: false, hasTenants: false, environment },
    seed,
    safeguard.historyRecordsPerSecond,
  );
  const trial = new Trial(product, isGuarded, kind);
  try {
    await product.start((record) => {
      trial.read(record);
      if (needsHistory) product.brokers.project(record);
    });
    const workload = trial.deploy(model).then(() => safeguard.run(trial, new Dice(seededRandom(seed))));
    const longestIdleMs = await runToEnd(trial, workload);
    return { harm: harmOf(trial), longestIdleMs, hasPolicy: trial.hasPolicy };
  } finally {
    await product.close();
  }
}

/** Runs the workload to its end, and returns the longest time for which a worker was idle while a job was available. */
async function runToEnd(trial: Trial, workload: Promise<void>): Promise<number> {
  const { product, healthy, completed, withIncident } = trial;
  let isStarted = false;
  workload.then(() => (isStarted = true), product.fail);
  const hasEnded = () =>
    isStarted && [...healthy].every((key) => completed.has(key) || withIncident.has(key));
  let idleMs = 0;
  let longestIdleMs = 0;
  while (!hasEnded() && product.time.monotonicMs() < MAX_TRIAL_MS) {
    await product.time.runFor(SAMPLE_MS);
    idleMs = trial.wastesWorker ? idleMs + SAMPLE_MS : 0;
    longestIdleMs = Math.max(longestIdleMs, idleMs);
  }
  if (!isStarted || healthy.size === 0) throw new Error('The workload has not run to its end.');
  // This wait lets a duplicate of a job run, if one is still in a worker's buffer.
  await product.time.runFor(MAX_IDLE_MS);
  return longestIdleMs;
}

function harmOf({ healthy, completed, withIncident, runs, rejectedStarts }: Trial): Outcome['harm'] {
  const whole = runs.filter(({ instanceKey, state }) => healthy.has(instanceKey) && state !== 'killed');
  return {
    incidents: [...healthy].filter((key) => withIncident.has(key)).length,
    'second runs': whole.length - new Set(whole.map(({ jobKey }) => jobKey)).size,
    'rejected starts': rejectedStarts,
    'unfinished instances': [...healthy].filter((key) => !completed.has(key)).length,
  };
}
