/** The JSON with which `/actuator/cluster` responds (spec 35 §2). Times are in ISO 8601. */
import type { Outage } from '@grevy/protocol/outage';
import type { ChangeStep } from '../configuration/change-step.js';
import type {
  BrokerConfiguration,
  ClusterConfiguration,
  CompletedChange,
  PendingChange,
  ReplicaConfiguration,
} from '../configuration/cluster-configuration.js';
import { isChanging, partitionOf, replicasOfBroker } from '../configuration/queries.js';
import type { ChangePlan } from '../planning/plan-change.js';

export interface BrokerJson {
  readonly id: number;
  readonly state: BrokerConfiguration['state'];
  readonly version: number;
  readonly lastUpdatedAt: string;
  readonly partitions: readonly {
    readonly id: number;
    readonly state: ReplicaConfiguration['state'] | 'BOOTSTRAPPING';
    readonly priority: number;
    /** Zeebe lists its switchable exporters here. Grevy configures exporters in its settings, so the list is always empty. */
    readonly config: { readonly exporting: { readonly exporters: readonly never[] } };
  }[];
}

export interface PendingChangeJson {
  readonly id: number;
  readonly status: 'IN_PROGRESS';
  readonly startedAt: string;
  readonly completed: readonly (ChangeStep & { readonly completedAt: string })[];
  readonly pending: readonly ChangeStep[];
  /** A Grevy extension that describes what the first pending step is waiting for. */
  readonly waitingFor?: string | undefined;
}

export interface LastChangeJson extends Pick<CompletedChange, 'id' | 'status'> {
  readonly startedAt: string;
  readonly completedAt: string;
  /**
   * A Grevy extension that describes what a cancelled change is waiting for, while its open step is being finished or rolled
   * back.
   */
  readonly waitingFor?: string | undefined;
}

/** The JSON of a pending or ended change. For an ended change, both lists of steps are empty. */
export type ChangeJson =
  | PendingChangeJson
  | (LastChangeJson & { readonly completed: readonly never[]; readonly pending: readonly never[] });

export interface ClusterResponse {
  readonly version: number;
  readonly clusterId: string;
  readonly brokers: readonly BrokerJson[];
  /** A Grevy extension that is present only during an outage. A broker's `state` shows only its membership, not its health. */
  readonly outage?: Outage | undefined;
  readonly lastChange?: LastChangeJson | undefined;
  readonly pendingChange?: PendingChangeJson | undefined;
  readonly routing: {
    readonly version: number;
    readonly requestHandling: { readonly strategy: 'AllPartitions'; readonly partitionCount: number };
    readonly messageCorrelation: { readonly strategy: 'HashMod'; readonly partitionCount: number };
  };
}

export interface ChangeResponse {
  readonly changeId: number;
  readonly currentTopology: readonly BrokerJson[];
  readonly plannedChanges: readonly ChangeStep[];
  readonly expectedTopology: readonly BrokerJson[];
}

export function clusterResponse(
  configuration: ClusterConfiguration,
  waitingFor: string | undefined,
): ClusterResponse {
  const { version, clusterId, lastChange, pendingChange, routing } = configuration;
  const isCleaningUp = pendingChange === undefined && isChanging(configuration);
  return {
    version,
    clusterId,
    brokers: brokersJson(configuration),
    lastChange: lastChange && {
      ...endedChangeJson(lastChange),
      waitingFor: isCleaningUp ? (waitingFor ?? 'the leader of partition 1') : undefined,
    },
    pendingChange: pendingChange && { ...pendingChangeJson(pendingChange), waitingFor },
    routing: {
      version: routing.version,
      requestHandling: { strategy: 'AllPartitions', partitionCount: routing.requestPartitionCount },
      messageCorrelation: { strategy: 'HashMod', partitionCount: routing.messagePartitionCount },
    },
  };
}

export function changeResponse(current: ClusterConfiguration, plan: ChangePlan): ChangeResponse {
  return {
    changeId: plan.changeId,
    currentTopology: brokersJson(current),
    plannedChanges: plan.steps,
    expectedTopology: brokersJson(plan.expected),
  };
}

/**
 * Returns the known changes, in ascending order of their IDs.
 * @param remembered the changes that have ended. The configuration itself stores only the last of them.
 */
export function changesJson(
  { lastChange, pendingChange }: ClusterResponse,
  remembered: Iterable<CompletedChange>,
): readonly ChangeJson[] {
  const ended = [
    ...Array.from(remembered, endedChangeJson),
    ...(lastChange === undefined ? [] : [lastChange]),
  ];
  const changes = new Map<number, ChangeJson>(pendingChange && [[pendingChange.id, pendingChange]]);
  for (const change of ended) changes.set(change.id, { ...change, completed: [], pending: [] });
  return [...changes.values()].sort((a, b) => a.id - b.id);
}

function endedChangeJson(change: CompletedChange): LastChangeJson {
  return { ...change, startedAt: isoTime(change.startedAt), completedAt: isoTime(change.completedAt) };
}

function pendingChangeJson({ id, startedAt, completed, pending }: PendingChange): PendingChangeJson {
  return {
    id,
    status: 'IN_PROGRESS',
    startedAt: isoTime(startedAt),
    completed: completed.map(({ step, completedAt }) => ({ ...step, completedAt: isoTime(completedAt) })),
    pending,
  };
}

function brokersJson(configuration: ClusterConfiguration): readonly BrokerJson[] {
  return configuration.brokers.map(({ id, state, version, lastUpdatedAt }) => ({
    id,
    state,
    version,
    lastUpdatedAt: isoTime(lastUpdatedAt),
    partitions: replicasOfBroker(configuration, id).map((replica) => ({
      id: replica.partitionId,
      state:
        partitionOf(configuration, replica.partitionId)?.state === 'BOOTSTRAPPING'
          ? 'BOOTSTRAPPING'
          : replica.state,
      priority: replica.priority,
      config: { exporting: { exporters: [] } },
    })),
  }));
}

function isoTime(epochMs: number): string {
  return new Date(epochMs).toISOString();
}
