/** What a gateway's topology says about an outage, for `grevy status` and for commands that got no response. */
import type { GatewayError, TopologyResponse } from '@grevy/client';
import { formatOutage, NO_BROKER_CAUSES, outageOf } from '@grevy/protocol/outage';

const LOG_ADVICE = "The gateway's log says more.";

/** The errors stay what they are, because commands decide by their codes whether to retry. */
const outagesOfErrors = new WeakMap<GatewayError, string>();

/** Returns no sentence for a healthy cluster. The topology may come from gRPC or from REST, which writes its states in lower case. */
export function outageSentences(topology: TopologyResponse): readonly string[] {
  const { brokers, clusterSize, downBrokerIds = [] } = topology;
  if (brokers.length === 0)
    return [`The gateway reaches no broker. Either ${NO_BROKER_CAUSES}. ${LOG_ADVICE}`];
  // Only a gRPC gateway of Grevy 1.7 or later names the brokers that are down. After scaling, their IDs cannot be inferred.
  const isUnnamed = downBrokerIds.length === 0 && brokers.length < clusterSize;
  return [
    ...(isUnnamed ? [`The gateway reaches only ${brokers.length} of ${clusterSize} brokers.`] : []),
    ...formatOutage({ downBrokerIds, unavailablePartitionIds: unavailablePartitionsOf(topology) }),
  ];
}

/** Finds out whether an outage explains a failed call. A broker that is down explains nothing while all partitions have leaders. */
export async function diagnoseOutage(
  error: GatewayError,
  readTopology: () => Promise<TopologyResponse>,
): Promise<void> {
  if (error.isUnsent || !['DEADLINE_EXCEEDED', 'UNAVAILABLE'].includes(error.code)) return;
  try {
    const topology = await readTopology();
    if (topology.brokers.length === 0 || unavailablePartitionsOf(topology).length > 0)
      outagesOfErrors.set(error, outageSentences(topology).join(' '));
  } catch {
    // The user needs the error of the command, and not that of the diagnosis.
  }
}

/** Returns what `diagnoseOutage` has found. */
export function outageBehind(error: GatewayError): string | undefined {
  return outagesOfErrors.get(error);
}

/** A gateway that cannot sign anybody in does not show its topology either, so only its rejection tells of the outage. */
export function signInOutageAdvice(rejection: string): string | undefined {
  if (!/permissions from partition 1 |because partition 1 does not respond/.test(rejection)) return undefined;
  return `Partition 1 has no healthy leader, or the gateway reaches no broker because ${NO_BROKER_CAUSES}. ${LOG_ADVICE}`;
}

function unavailablePartitionsOf(topology: TopologyResponse): readonly number[] {
  const brokers = topology.brokers.map((broker) => ({
    ...broker,
    partitions: broker.partitions.map(({ partitionId, role, health }) => ({
      partitionId,
      leader: role.toUpperCase() === 'LEADER',
      health: health.toUpperCase() === 'HEALTHY' ? ('HEALTHY' as const) : ('UNHEALTHY' as const),
    })),
  }));
  return outageOf({ ...topology, brokers }).unavailablePartitionIds;
}
