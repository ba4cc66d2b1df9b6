/**
 * Computes the target brokers and counts of a request, and rejects requests that are invalid no matter which brokers are up (spec
 * 35 §4).
 */
import { MAX_PARTITIONS } from '@grevy/protocol';
import type { ClusterConfiguration } from '../configuration/cluster-configuration.js';
import { brokerOf } from '../configuration/queries.js';
import { MAX_BROKERS, MAX_REPLICATION_FACTOR } from '../limits.js';
import { refusal, type ChangeRequest, type Refusal, type WantedBrokers } from './change-request.js';
import { brokersAre, formatBrokers } from './messages.js';

export interface Target {
  /** The ids of the target brokers, in ascending order. */
  readonly brokerIds: readonly number[];
  readonly partitionCount: number;
  readonly replicationFactor: number;
}

const CONVERT_SINGLE_BROKER =
  'This broker runs alone and keeps its logs in its own files, so its brokers and replicas cannot change. Make it a cluster ' +
  'first: restart it once as broker 0 with zeebe.broker.cluster.clusterSize, replicationFactor, initialContactPoints and ' +
  'grevy.cluster.secret, and start the other brokers with the same settings and empty data directories. It keeps its data.';

export function targetOf(
  configuration: ClusterConfiguration,
  request: ChangeRequest,
  isSingleBroker: boolean,
): Target | Refusal {
  const wrongBrokers = problemOfBrokers(configuration, request.brokers);
  if (wrongBrokers !== undefined) return refusal('invalid', wrongBrokers);
  const target = {
    brokerIds: wantedIds(configuration, request.brokers),
    partitionCount: request.partitionCount ?? configuration.partitions.length,
    replicationFactor: request.replicationFactor ?? configuration.replicationFactor,
  };
  const isAlone = target.brokerIds.join() === memberIds(configuration).join();
  if (isSingleBroker && target.brokerIds.length > 0 && (!isAlone || target.replicationFactor > 1)) {
    return refusal('invalid', CONVERT_SINGLE_BROKER);
  }
  const problem =
    problemOfSize(configuration, target) ??
    (request.isForced === true
      ? problemOfForce(configuration, target)
      : (problemOfPartitions(configuration, target) ?? problemOfReplication(target)));
  return problem === undefined ? target : refusal('invalid', problem);
}

/** Returns the ids of the cluster's brokers, except the brokers that are being removed. */
export function memberIds({ brokers }: ClusterConfiguration): readonly number[] {
  return brokers.filter(({ state }) => state !== 'LEAVING').map(({ id }) => id);
}

function wantedIds(
  configuration: ClusterConfiguration,
  wanted: WantedBrokers | undefined,
): readonly number[] {
  const members = memberIds(configuration);
  if (wanted === undefined) return members;
  if ('count' in wanted) return Array.from({ length: wanted.count }, (_, id) => id);
  const ids =
    'ids' in wanted ? wanted.ids : [...members, ...wanted.add].filter((id) => !wanted.remove.includes(id));
  return [...new Set(ids)].sort((one, other) => one - other);
}

function problemOfBrokers(
  configuration: ClusterConfiguration,
  wanted: WantedBrokers | undefined,
): string | undefined {
  if (wanted === undefined || 'ids' in wanted) return undefined;
  if ('count' in wanted) return problemOfBrokerCount(wanted.count);
  const both = wanted.add.filter((id) => wanted.remove.includes(id));
  if (both.length > 0) return `${brokersAre(both)} to be added and to be removed. Choose one of the two.`;
  const unknown = wanted.remove.filter((id) => brokerOf(configuration, id) === undefined);
  if (unknown.length === 0) return undefined;
  return `${brokersAre(unknown)} not in the cluster, which has ${formatBrokers(memberIds(configuration))}.`;
}

function problemOfBrokerCount(count: number): string | undefined {
  if (count <= MAX_BROKERS) return undefined;
  return `A cluster may have ${MAX_BROKERS} brokers (MAX_BROKERS), but the request is for ${count}.`;
}

function problemOfSize(configuration: ClusterConfiguration, { brokerIds }: Target): string | undefined {
  if (brokerIds.length >= Math.min(2, configuration.brokers.length)) {
    return problemOfBrokerCount(brokerIds.length);
  }
  return (
    `The request leaves ${brokerIds.length === 0 ? 'no broker' : 'one broker'}, but a cluster cannot shrink below two. ` +
    'To go on with a single broker, take a backup and restore it there.'
  );
}

function problemOfPartitions(
  { partitions }: ClusterConfiguration,
  { partitionCount }: Target,
): string | undefined {
  if (partitionCount > MAX_PARTITIONS) {
    return `A cluster may have ${MAX_PARTITIONS} partitions (MAX_PARTITIONS), but the request is for ${partitionCount}.`;
  }
  if (partitionCount >= partitions.length) return undefined;
  return (
    `The number of partitions cannot go down from ${partitions.length} to ${partitionCount}, because keys name their partition. ` +
    'To save resources, remove brokers: the others take over their partitions.'
  );
}

function problemOfReplication({ brokerIds, replicationFactor }: Target): string | undefined {
  if (replicationFactor < 1 || replicationFactor > MAX_REPLICATION_FACTOR) {
    return `The replication factor must be from 1 to ${MAX_REPLICATION_FACTOR} (MAX_REPLICATION_FACTOR), but is ${replicationFactor}.`;
  }
  if (replicationFactor <= brokerIds.length) return undefined;
  return (
    `Replication factor ${replicationFactor} needs ${replicationFactor} brokers, but the cluster would have ${brokerIds.length}. ` +
    `Have more brokers, or ask for replication factor ${brokerIds.length} in the same request.`
  );
}

function problemOfForce(configuration: ClusterConfiguration, target: Target): string | undefined {
  const onlyRemoves =
    target.brokerIds.every((id) => memberIds(configuration).includes(id)) &&
    target.partitionCount === configuration.partitions.length &&
    target.replicationFactor === configuration.replicationFactor;
  if (onlyRemoves) return undefined;
  return 'A forced request can only remove brokers. Make the other changes afterwards, without force.';
}
