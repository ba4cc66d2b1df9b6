/** The fields of a replica's heartbeat that its state, its log and its history supply. Its role supplies the others. */
import type { PartitionHeartbeat, ReplicaRole } from './node-heartbeat.js';

type Value = 'neededPosition' | 'position' | 'transfer' | 'featureLevel';
type Fault = 'isUnhealthy' | 'isBlocked' | 'isHistoryFailing' | 'isStalled';

/** Each probe returns the present value of the heartbeat's field of that name. */
export type ReplicaProbes = { readonly [Field in Value]?: () => PartitionHeartbeat[Field] } & {
  readonly [Field in Fault]?: () => boolean;
};

/** Reads the probes. A heartbeat leaves out a value that is unknown, and a fault that the replica does not have. */
export function readProbes(
  probes: ReplicaProbes,
  role: ReplicaRole,
): Pick<PartitionHeartbeat, Value | Fault> {
  const neededPosition = probes.neededPosition?.();
  const position = role === 'leader' ? probes.position?.() : undefined;
  const transfer = probes.transfer?.();
  const featureLevel = probes.featureLevel?.();
  return {
    ...(neededPosition === undefined ? {} : { neededPosition }),
    ...(position === undefined ? {} : { position }),
    ...(transfer === undefined ? {} : { transfer }),
    ...(featureLevel === undefined ? {} : { featureLevel }),
    ...(probes.isUnhealthy?.() === true ? { isUnhealthy: true } : {}),
    ...(probes.isBlocked?.() === true ? { isBlocked: true } : {}),
    ...(probes.isHistoryFailing?.() === true ? { isHistoryFailing: true } : {}),
    ...(role === 'leader' && probes.isStalled?.() === true ? { isStalled: true } : {}),
  };
}
