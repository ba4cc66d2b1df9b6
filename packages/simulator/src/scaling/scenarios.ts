/** The kinds of change that are simulated, and which broker fails in which step. Consecutive seeds go through all combinations. */
import type { ChangeRequest, ChangeStep, ClusterDimensions } from '@grevy/scaling';

export interface Scenario {
  readonly name: string;
  readonly dimensions: ClusterDimensions;
  /** How many brokers run, including those that wait to be added. */
  readonly started: number;
  readonly request: ChangeRequest;
  /** A broker that is permanently lost before the change is requested. */
  readonly lostBrokerId?: number;
  /**
   * What happens after the crash. By default the broker restarts; `cancel` also cancels the change, and `loss` removes the broker
   * by force.
   */
  readonly after?: 'cancel' | 'loss';
  /** Whether the change runs without a crash or a frozen coordinator. */
  readonly isUndisturbed?: boolean;
  /**
   * Whether many requests are open during the change: more clients that never retry work through gateways of their own, and
   * messages and syncs are slow.
   */
  readonly isBusy?: boolean;
}

export interface Crash {
  readonly victim: 'coordinator' | 'source' | 'target';
  readonly stepIndex: number;
  /**
   * The number of configuration versions that the step has stored before the crash. If it stores fewer, the crash comes at its
   * end.
   */
  readonly writes: number;
}

const VICTIMS = ['coordinator', 'source', 'target'] as const;
/**
 * The number of crash points in a step. A step stores at most two intermediate versions of the configuration, so the crash comes
 * after 0, 1 or 2 of them.
 */
const PHASES = 3;

function cluster(clusterSize: number, partitionsCount: number, replicationFactor: number): ClusterDimensions {
  return { clusterSize, partitionsCount, replicationFactor };
}

const REPLACE_AND_GROW = {
  dimensions: cluster(3, 1, 3),
  started: 4,
  request: { brokers: { ids: [1, 2, 3] }, partitionCount: 2 },
};

export const SCENARIOS: readonly Scenario[] = [
  { name: 'add a broker', dimensions: cluster(3, 2, 3), started: 4, request: { brokers: { count: 4 } } },
  {
    name: 'remove a broker',
    dimensions: cluster(4, 2, 3),
    started: 4,
    request: { brokers: { ids: [0, 2, 3] } },
  },
  {
    name: 'move only replicas',
    dimensions: cluster(2, 2, 1),
    started: 3,
    request: { brokers: { ids: [1, 2] } },
  },
  { name: 'more replicas', dimensions: cluster(3, 2, 1), started: 3, request: { replicationFactor: 3 } },
  { name: 'fewer replicas', dimensions: cluster(3, 2, 3), started: 3, request: { replicationFactor: 1 } },
  { name: 'more partitions', dimensions: cluster(3, 1, 3), started: 3, request: { partitionCount: 3 } },
  {
    name: 'remove a lost broker',
    dimensions: cluster(4, 2, 3),
    started: 4,
    lostBrokerId: 1,
    request: { brokers: { ids: [0, 2, 3] }, isForced: true },
  },
  { name: 'replace a broker and add a partition', ...REPLACE_AND_GROW },
  { name: 'cancel', ...REPLACE_AND_GROW, after: 'cancel' },
  { name: 'lose a broker in a change', ...REPLACE_AND_GROW, after: 'loss' },
];

/** The first scenario has so many partitions that the added broker gets one to lead. */
const BUSY_SCENARIOS: readonly Scenario[] = [
  { name: 'add a leader', dimensions: cluster(3, 4, 3), started: 4, request: { brokers: { count: 4 } } },
  ...SCENARIOS,
];

export function scenarioOf(seed: number): Scenario {
  return pick(SCENARIOS, seed);
}

/** Returns a scenario for the law of failovers. Every other round has no crash, unless the scenario is about what follows one. */
export function busyScenarioOf(seed: number): Scenario {
  const scenario = pick(BUSY_SCENARIOS, seed);
  const round = Math.floor(seed / BUSY_SCENARIOS.length);
  return { ...scenario, isBusy: true, isUndisturbed: round % 2 === 0 && scenario.after === undefined };
}

/**
 * Returns which broker crashes at which point of a cluster change, for a seed. 1,000 consecutive seeds cover every crash point of
 * every step, in plans with up to 11 steps.
 */
export function crashOf(seed: number, steps: readonly ChangeStep[]): Crash {
  const round = Math.floor(seed / SCENARIOS.length);
  const point = Math.floor(round / VICTIMS.length);
  return {
    victim: pick(VICTIMS, round),
    stepIndex: point % steps.length,
    writes: Math.floor(point / steps.length) % PHASES,
  };
}

function pick<T>(all: readonly T[], index: number): T {
  const picked = all[index % all.length];
  if (picked === undefined) throw new Error('A seed is not negative.');
  return picked;
}
