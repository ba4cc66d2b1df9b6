/** Decides whether a replica is fit to take over, for leadership transfers that a leader starts on its own initiative. */
import type { PartitionHeartbeat, Pauses } from './node-heartbeat.js';

/**
 * Whether the replica could take over from the leader. It must be healthy and caught up. It must also have the same pauses as the
 * leader, so that the transfer neither starts nor ends a pause.
 */
export function couldLead(replica: PartitionHeartbeat, pausesOfLeader: Pauses): boolean {
  return (
    replica.isCaughtUp === true &&
    replica.isUnhealthy !== true &&
    replica.isBlocked !== true &&
    replica.isProcessingPaused === pausesOfLeader.isProcessingPaused &&
    replica.exportingPause === pausesOfLeader.exportingPause
  );
}
