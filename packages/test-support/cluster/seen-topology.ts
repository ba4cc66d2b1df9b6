// The topology as clients are told it.
import type { GatewayCalls } from '../gateway/gateway-calls.js';

export interface SeenTopology {
  readonly brokers: readonly number[];
  /** Node id of the leader by partition. */
  readonly leaders: ReadonlyMap<number, number>;
}

/** Number of the role in the contract. */
const LEADER = 0;

interface Broker {
  readonly nodeId: number;
  readonly partitions: readonly { readonly partitionId: number; readonly role: number }[];
}

export async function topologyOf(client: GatewayCalls): Promise<SeenTopology> {
  const brokers = (await client.call('Topology', {}))['brokers'] as readonly Broker[];
  const leaders = brokers.flatMap(({ nodeId, partitions }) =>
    partitions.filter(({ role }) => role === LEADER).map(({ partitionId }) => [partitionId, nodeId] as const),
  );
  return { brokers: brokers.map(({ nodeId }) => nodeId), leaders: new Map(leaders) };
}

export function leaderOf({ leaders }: SeenTopology, partitionId: number): number {
  const leader = leaders.get(partitionId);
  if (leader === undefined) throw new Error(`Partition ${partitionId} has no leader.`);
  return leader;
}
