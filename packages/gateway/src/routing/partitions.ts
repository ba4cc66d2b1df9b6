/** The partitions of the cluster, as the gateway knows them: which exist, and which have a leader. */
import { MAX_PARTITIONS, subscriptionPartition, type Bus, type ClusterTopology } from '@grevy/protocol';

export interface PartitionTable {
  /** Partition ids 1 … n, ascending. Never empty. */
  readonly ids: readonly number[];
  hasLeader(partitionId: number): boolean;
  /**
   * Whether the partition is used for commands that any partition could take. It must have a healthy leader, or any leader if no
   * partition has a healthy one.
   */
  isEligible(partitionId: number): boolean;
}

export interface RoutingTable extends PartitionTable {
  /** The partitions that accept new instances, signals and decisions, which excludes partitions that are still being added. */
  readonly forRequests: PartitionTable;
  /** The partition of a correlation key, a business id or an idempotency key. It stays the same when partitions are added (ADR 165). */
  ownerOf(hashedKey: string): number;
}

export class Partitions {
  #topology: ClusterTopology | undefined;
  #table: RoutingTable | undefined;
  #lastKnown: RoutingTable | undefined;

  constructor(private readonly bus: Bus) {}

  /** Returns the current routing table, or undefined while the cluster or its number of partitions is unknown. */
  current(): RoutingTable | undefined {
    const topology = this.bus.topology();
    if (topology !== this.#topology) {
      this.#topology = topology;
      this.#table = topology === undefined ? undefined : routingTableOf(topology);
      this.#lastKnown = this.#table ?? this.#lastKnown;
    }
    return this.#table;
  }

  /** Returns the current routing table or, while no broker is heard, the last one. */
  lastKnown(): RoutingTable | undefined {
    return this.current() ?? this.#lastKnown;
  }
}

function routingTableOf({ partitionsCount, routing, brokers }: ClusterTopology): RoutingTable | undefined {
  if (partitionsCount < 1) return undefined;
  const messagePartitionCount = routing?.messagePartitionCount ?? partitionsCount;
  return {
    ...tableOf(partitionsCount, brokers),
    forRequests: tableOf(routing?.requestPartitionCount ?? partitionsCount, brokers),
    ownerOf: (hashedKey) => subscriptionPartition(hashedKey, messagePartitionCount),
  };
}

function tableOf(partitionsCount: number, brokers: ClusterTopology['brokers']): PartitionTable {
  const led = new Set<number>();
  const healthy = new Set<number>();
  for (const { leader, partitionId, health } of brokers.flatMap(({ partitions }) => partitions)) {
    if (!leader || partitionId > partitionsCount) continue;
    led.add(partitionId);
    if (health === 'HEALTHY') healthy.add(partitionId);
  }
  // Prefer healthy leaders, because a leader whose log does not respond would hold a command until the request times out.
  const eligible = healthy.size > 0 ? healthy : led;
  return {
    ids: Array.from({ length: partitionsCount }, (_, index) => index + 1),
    hasLeader: (partitionId) => led.has(partitionId),
    isEligible: (partitionId) => eligible.has(partitionId),
  };
}

/**
 * Whether a partition that the table lacks may exist. The leader of partition 1 adds partitions, so without that leader the table
 * may be outdated.
 */
export function mayExist(partitionId: number, table: RoutingTable): boolean {
  const isSettled = table.hasLeader(1) && table.forRequests.ids.length === table.ids.length;
  return !isSettled && partitionId >= 1 && partitionId <= MAX_PARTITIONS;
}

/** All eligible partitions, in ascending order from the given one, wrapping around. */
export function* eligiblePartitionsFrom(table: PartitionTable, start: number): Generator<number> {
  const offset = Math.max(0, table.ids.indexOf(start));
  for (let step = 0; step < table.ids.length; step++) {
    const partitionId = table.ids[(offset + step) % table.ids.length];
    if (partitionId !== undefined && table.isEligible(partitionId)) yield partitionId;
  }
}
