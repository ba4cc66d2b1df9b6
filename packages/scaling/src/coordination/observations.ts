/** Queries on the brokers' heartbeats, which show how far a step has progressed. */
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

/** Returns the given brokers that are down, or that have not applied this version of the configuration. */
export function brokersBehind(
  observed: readonly ObservedBroker[],
  brokerIds: readonly number[],
  version: number,
): readonly number[] {
  const versionOf = (id: number) => observed.find(({ brokerId }) => brokerId === id)?.configurationVersion;
  return brokerIds.filter((id) => (versionOf(id) ?? 0) < version);
}
