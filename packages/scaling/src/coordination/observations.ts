/** What the heartbeats of the brokers say about a step. */
import type { ObservedBroker, ObservedReplica } from './ports.js';

export function isUp(observed: readonly ObservedBroker[], brokerId: number): boolean {
  return observed.some((broker) => broker.brokerId === brokerId);
}

export function observedReplica(
  observed: readonly ObservedBroker[],
  partitionId: number,
  brokerId: number,
): ObservedReplica | undefined {
  return observed
    .find((broker) => broker.brokerId === brokerId)
    ?.replicas.find((replica) => replica.partitionId === partitionId);
}

export function isCaughtUp(
  observed: readonly ObservedBroker[],
  partitionId: number,
  brokerId: number,
): boolean {
  const replica = observedReplica(observed, partitionId, brokerId);
  return replica !== undefined && (replica.isCaughtUp || replica.role === 'leader');
}

export function hasLeader(observed: readonly ObservedBroker[], partitionId: number): boolean {
  return observed.some(({ brokerId }) => observedReplica(observed, partitionId, brokerId)?.role === 'leader');
}

/** Those of the brokers that are down, or have not applied this version of the configuration. */
export function brokersBehind(
  observed: readonly ObservedBroker[],
  brokerIds: readonly number[],
  version: number,
): readonly number[] {
  const versionOf = (id: number) => observed.find(({ brokerId }) => brokerId === id)?.configurationVersion;
  return brokerIds.filter((id) => (versionOf(id) ?? 0) < version);
}
