/**
 * Plans a change of the cluster's configuration, as a pure function. It returns the steps and the resulting configuration for a
 * request, or a refusal.
 */
import type { ChangeStep } from '../configuration/change-step.js';
import type { ClusterConfiguration } from '../configuration/cluster-configuration.js';
import { nextVersion, withChangeEnded } from '../configuration/edits.js';
import { nextChangeId } from '../configuration/queries.js';
import type { ObservedBroker } from '../coordination/ports.js';
import { applyStep } from './apply-step.js';
import { announcedPartitionCount, withoutPendingChange } from './cancel-change.js';
import { isRefusal, refusal, type ChangeRequest, type Refusal } from './change-request.js';
import { problemOfCluster } from './safety.js';
import { forcedStepsTo, stepsTo } from './steps.js';
import { targetOf, type Target } from './target.js';

export interface ClusterState {
  readonly configuration: ClusterConfiguration;
  /** The brokers that are up. */
  readonly observed: readonly ObservedBroker[];
  /** Whether this is a single broker that keeps its logs in local files. */
  readonly isSingleBroker: boolean;
  /** Whether the cluster's streams are in an external NATS instead of on the brokers' machines. */
  readonly hasExternalNats?: boolean | undefined;
  readonly nowMs: number;
}

export interface ChangePlan {
  readonly changeId: number;
  readonly steps: readonly ChangeStep[];
  /** The version to store, in which the change is pending. */
  readonly started: ClusterConfiguration;
  readonly expected: ClusterConfiguration;
}

export function planChange(state: ClusterState, request: ChangeRequest): ChangePlan | Refusal {
  const { configuration: stored, observed, isSingleBroker, hasExternalNats = false, nowMs } = state;
  const isForced = request.isForced === true;
  if (stored.pendingChange !== undefined && !isForced) return changeInProgress(stored.pendingChange.id);
  const asked = targetOf(stored, request, isSingleBroker);
  if (isRefusal(asked)) return asked;
  // A forced request may replace the pending change only if it removes a lost broker.
  if (stored.pendingChange !== undefined && asked.brokerIds.length === stored.brokers.length) {
    return changeInProgress(stored.pendingChange.id);
  }
  const configuration = stored.pendingChange ? withoutPendingChange(stored, observed, nowMs) : stored;
  const problem = problemOfCluster(configuration, asked, observed, { isForced, hasExternalNats });
  if (problem !== undefined) return refusal('conflict', problem);

  const announced = announcedPartitionCount(stored);
  const target = isForced ? forcedTarget(configuration, asked, announced) : asked;
  const up = observed.map(({ brokerId }) => brokerId);
  const steps = isForced ? forcedStepsTo(configuration, target) : stepsTo(configuration, target, up);
  const changeId = nextChangeId(stored);
  const pendingChange = {
    id: changeId,
    startedAt: nowMs,
    replicationFactor: target.replicationFactor,
    announcedPartitionCount: announced,
    completed: [],
    pending: steps,
  };
  const started = nextVersion(stored, { ...configuration, pendingChange }, nowMs);
  const applied = withChangeEnded(steps.reduce(applyStep, started), 'COMPLETED', nowMs);
  return { changeId, steps, started, expected: nextVersion(started, applied, nowMs) };
}

export function changeInProgress(changeId: number): Refusal {
  return refusal(
    'conflict',
    `Change ${changeId} is still in progress. Wait until it is complete (GET /actuator/cluster), or cancel it ` +
      `(DELETE /actuator/cluster/changes/${changeId}).`,
  );
}

/**
 * Computes the cluster's target size after brokers are forcibly removed. The replication factor is kept if at least one partition
 * still has all its replicas. The next configuration change then restores the lost replicas of the other partitions. Otherwise
 * the factor drops to the highest number of remaining replicas.
 */
function forcedTarget(
  { partitions, replicationFactor }: ClusterConfiguration,
  { brokerIds, partitionCount }: Target,
  announcedCount: number | undefined,
): Target {
  const remaining = partitions.map(
    ({ replicas }) => replicas.filter(({ brokerId }) => brokerIds.includes(brokerId)).length,
  );
  return {
    brokerIds,
    partitionCount: announcedCount ?? partitionCount,
    replicationFactor: Math.min(replicationFactor, Math.max(...remaining)),
  };
}
