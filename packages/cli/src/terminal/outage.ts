/** What a gateway's topology says about an outage, for `grevy status` and for commands that got no response. */
import type { GatewayError, TopologyResponse } from '@grevy/client';
import { cutOffWarning, formatOutage, NO_BROKER_CAUSES, outageOf } from '@grevy/protocol/outage';
import { errorReasonOf } from '@grevy/protocol/error-reason';

const LOG_ADVICE = "The gateway's log says more.";

/**
 * The outage that was diagnosed for each error. The error itself is left unchanged, and is not replaced by a more descriptive
 * one, because commands decide by its code whether to retry.
 */
const outagesOfErrors = new WeakMap<GatewayError, string>();

/**
 * Describes an outage in sentences, and returns none for a healthy cluster. The topology may come from gRPC, or from REST with
 * lower-case states.
 */
export function outageSentences(topology: TopologyResponse): readonly string[] {
  const { brokers, clusterSize, downBrokerIds = [] } = topology;
  if (brokers.length === 0)
    return [`The gateway reaches no broker. Either ${NO_BROKER_CAUSES}. ${LOG_ADVICE}`];
  // Only Grevy's gRPC topology lists the brokers that are down. Without that list, only a count is reported.
  // The missing IDs cannot be deduced, because broker IDs may have gaps after scaling.
  const isUnnamed = downBrokerIds.length === 0 && brokers.length < clusterSize;
  const cutOff = cutOffWarning('The gateway', downBrokerIds.length, brokers.length + downBrokerIds.length);
  return [
    ...(isUnnamed ? [`The gateway reaches only ${brokers.length} of ${clusterSize} brokers.`] : []),
    ...formatOutage({ downBrokerIds, unavailablePartitionIds: unavailablePartitionsOf(topology) }),
    ...(cutOff === undefined ? [] : [cutOff]),
  ];
}

/**
 * Checks whether an outage explains a failed call, and records the result for `outageBehind`. A broker that is down does not
 * count as an outage while all partitions have leaders.
 */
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
    // A failed diagnosis is ignored, because the user needs the command's own error.
  }
}

/** Returns the description of the outage that `diagnoseOutage` has found for this error, if any. */
export function outageBehind(error: GatewayError): string | undefined {
  return outagesOfErrors.get(error);
}

/**
 * Returns advice if a sign-in was rejected because partition 1, which has the identity data and the rules, is unavailable. The gateway then
 * refuses the topology request too, so this rejection is the only sign of the outage.
 */
export function signInOutageAdvice(rejection: string): string | undefined {
  const kind = errorReasonOf(rejection)?.kind;
  const kinds = [
    'IDENTITY_UNAVAILABLE',
    'IDENTITY_NOT_LOADED',
    'SIGN_OUTS_UNAVAILABLE',
    'RULES_UNKNOWN',
  ] as const;
  if (!kinds.some((each) => each === kind)) return undefined;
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
