/** Whether a leader may transfer its partition to a replica without being asked to. */
import type { PartitionHeartbeat, Pauses } from './node-heartbeat.js';

/**
 * Whether the replica could take over from the leader. A transfer must not start or end a pause that an operator has set on one
 * replica only.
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
