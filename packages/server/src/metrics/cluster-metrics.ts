/** The metrics about the cluster's brokers, replicas, elections and configuration changes, as this broker sees them. */
import type { Broker } from '@grevy/broker';
import type { JoinedCluster, NodeHeartbeat, PartitionHeartbeat, StreamFollower } from '@grevy/cluster';
import type { ClusterConfiguration } from '@grevy/scaling';
import { registerNatsMetrics } from './nats-metrics.js';
import { registerScrapedMetrics, resultInTime, type Sample, type ScrapedMetric } from './scraped-metrics.js';

const CHANGE_METRICS: readonly ScrapedMetric<ClusterConfiguration>[] = [
  {
    name: 'grevy_cluster_configuration_version',
    help: 'Version of the configuration of the cluster that this broker has',
    read: ({ version }) => version,
  },
  {
    name: 'grevy_cluster_change_pending_steps',
    help: 'Steps that a change of the cluster still has to take; 0 without a change',
    read: ({ pendingChange }) => pendingChange?.pending.length ?? 0,
  },
  {
    name: 'grevy_cluster_change_progress_timestamp_seconds',
    help: 'When the pending change started or last completed a step; 0 without a change',
    read: ({ pendingChange }) =>
      (pendingChange?.completed.at(-1)?.completedAt ?? pendingChange?.startedAt ?? 0) / 1_000,
  },
];

interface Membership {
  readonly configuration: ClusterConfiguration;
  readonly heartbeats: readonly NodeHeartbeat[];
}

const MEMBERSHIP_METRICS: readonly ScrapedMetric<Membership>[] = [
  {
    name: 'grevy_broker_up',
    help: '1 if this broker gets the heartbeats of that one',
    labelNames: ['broker'],
    read: ({ configuration, heartbeats }) =>
      configuration.brokers.map(({ id }) => [{ broker: id }, heartbeats.some(({ nodeId }) => nodeId === id)]),
  },
  {
    name: 'grevy_replica_up',
    help: '1 if the replica leads or follows; replicas that are joining or leaving are left out',
    labelNames: ['partition', 'broker'],
    read: (membership) =>
      replicasOf(membership, ['ACTIVE']).map(({ labels, own }) => [
        labels,
        own !== undefined && own.role !== 'failed',
      ]),
  },
  {
    name: 'grevy_replica_lag_entries',
    help: 'Entries of the log that the leader has written and the replica has not applied',
    labelNames: ['partition', 'broker'],
    read: (membership) =>
      replicasOf(membership, ['ACTIVE', 'JOINING']).flatMap(({ labels, own, leader }): Sample[] =>
        own && leader ? [[labels, Math.max(leader.entry - own.entry, 0)]] : [],
      ),
  },
  {
    name: 'grevy_partition_has_leader',
    help: '1 if the partition has a leader',
    labelNames: ['partition'],
    read: (membership) =>
      partitionsOf(membership).map(({ id, leader }) => [{ partition: id }, leader !== undefined]),
  },
  {
    name: 'grevy_partition_epoch',
    help: 'The epoch of the partition, which each successful election raises by one',
    labelNames: ['partition'],
    read: (membership) =>
      partitionsOf(membership).flatMap(({ id, epoch }): Sample[] =>
        epoch > 0 ? [[{ partition: id }, epoch]] : [],
      ),
  },
];

type LogReplica = StreamFollower & { readonly partition: number };

const LOG_REPLICA_METRICS: readonly ScrapedMetric<readonly LogReplica[]>[] = [
  {
    name: 'grevy_log_replica_up',
    help: '1 if that NATS server takes part in the replicated log of a partition that this broker leads',
    labelNames: ['partition', 'server'],
    read: (replicas) => replicas.map(({ partition, server, isDown }) => [{ partition, server }, !isDown]),
  },
  {
    name: 'grevy_log_replica_lag_entries',
    help: 'Entries of the replicated log that that NATS server has not stored',
    labelNames: ['partition', 'server'],
    read: (replicas) => replicas.map(({ partition, server, lag }) => [{ partition, server }, lag]),
  },
];

export function registerClusterMetrics(broker: Broker, cluster: JoinedCluster | undefined): void {
  const { registry } = broker.metrics;
  registerScrapedMetrics(registry, () => broker.configuration.current, CHANGE_METRICS);
  const { natsReport, heartbeats, logFollowers } = cluster ?? {};
  if (natsReport !== undefined) registerNatsMetrics(registry, natsReport);
  if (heartbeats === undefined || logFollowers === undefined) return;
  const membership = () => ({ configuration: broker.configuration.current, heartbeats: heartbeats() });
  registerScrapedMetrics(registry, membership, MEMBERSHIP_METRICS);
  const logReplicas = async () => {
    const led = broker.partitions.filter(({ status }) => status.isFollower !== true);
    const found = led.map(async ({ partitionId: partition }) => {
      // A log that does not respond is skipped here, because the health of its partition already shows that.
      const followers = await resultInTime(logFollowers(partition).catch(() => undefined));
      return (followers ?? []).map((follower) => ({ ...follower, partition }));
    });
    return (await Promise.all(found)).flat();
  };
  registerScrapedMetrics(registry, logReplicas, LOG_REPLICA_METRICS);
}

function partitionsOf({ configuration, heartbeats }: Membership) {
  return configuration.partitions
    .filter(({ state }) => state === 'ACTIVE')
    .map(({ id, replicas }) => {
      const byBroker = new Map<number, PartitionHeartbeat>();
      for (const { nodeId, partitions } of heartbeats) {
        const heartbeat = partitions.find(({ partitionId }) => partitionId === id);
        if (heartbeat !== undefined) byBroker.set(nodeId, heartbeat);
      }
      const all = [...byBroker.values()];
      const epoch = Math.max(0, ...all.map((each) => each.epoch));
      const leader = all.find((each) => each.role === 'leader' && each.epoch === epoch);
      return { id, replicas, byBroker, epoch, leader };
    });
}

function replicasOf(membership: Membership, states: readonly ('ACTIVE' | 'JOINING' | 'LEAVING')[]) {
  return partitionsOf(membership).flatMap(({ id, replicas, byBroker, leader }) =>
    replicas
      .filter(({ state }) => states.includes(state))
      .map(({ brokerId }) => ({
        labels: { partition: id, broker: brokerId },
        own: byBroker.get(brokerId),
        leader,
      })),
  );
}
