/** What a replica needs of the state of its partition, in each role. */
import type { FollowedBatch, LeadershipTransfer, LogCursor, LogWriter } from '@grevy/log';

/** The state of a partition as one that follows has it. */
export interface FollowingState {
  /** Behind what it reflects. */
  readonly cursor: LogCursor;
  apply(batch: FollowedBatch): void;
  /** See `PartitionFollower.backPressure`. */
  backPressure?(): Promise<void> | undefined;
  /** Goes on as the leader. The state belongs to it, and is not used for following again. */
  lead(writer: LogWriter, at: LogCursor): LeadingState;
  /** Keeps on the disk what it has. Nothing is applied any more. */
  close?(): Promise<void>;
  /** Nobody needs it any more; it may have half of a batch. */
  abandon?(): Promise<void>;
}

export interface LeadingState {
  /** Resolves when an append was fenced; rejects when the partition has failed. */
  readonly fenced: Promise<void>;
  /** Takes no more commands; resolves when those it has are on the log, so that another replica may lead. */
  stepDown(): Promise<LeadershipTransfer | undefined>;
  /** Steps down, and keeps its state for the next start. */
  close(): Promise<void>;
}
