/** The status of a replica that is a follower. */
import type { ProcessingStatus } from '@grevy/broker';

/**
 * Builds the processing status of a follower.
 * @param position the position of the last record that the follower has read
 */
export function statusOfFollower(
  position: number,
  checkpoint: ProcessingStatus['checkpoint'],
  health: ProcessingStatus['health'],
  clock: ProcessingStatus['clock'],
): ProcessingStatus {
  return {
    health,
    isFollower: true,
    phase: 'PAUSED',
    checkpoint,
    flowControl: { inFlight: 0, limit: Infinity, received: 0, refused: 0 },
    lastProcessedPosition: position,
    confirmedPosition: position,
    waitingCommands: 0,
    openIncidents: 0,
    bannedInstances: 0,
    bufferedMessages: 0,
    clock,
  };
}
