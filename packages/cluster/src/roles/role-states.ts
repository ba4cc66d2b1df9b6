/** What a replica needs of the state of its partition, in each role. */
import type { FollowedBatch, LeadershipTransfer, LogCursor, LogWriter } from '@grevy/log';

/** The state of a partition on a follower. */
export interface FollowingState {
  /** The log cursor after the last entry that the state reflects. */
  readonly cursor: LogCursor;
  apply(batch: FollowedBatch): void;
  /** See `PartitionFollower.backPressure`. */
  backPressure?(): Promise<void> | undefined;
  /** Continues as the leader. The leader takes over the state, which must not be used for following again. */
  lead(writer: LogWriter, at: LogCursor): LeadingState;
  /** Stores the state on the disk. No entry may be applied afterwards. */
  close?(): Promise<void>;
  /** Discards the state, which may contain a partially applied batch. */
  abandon?(): Promise<void>;
}

export interface LeadingState {
  /** Resolves when an append was fenced; rejects when the partition has failed. */
  readonly fenced: Promise<void>;
  /** Stops accepting commands, and resolves when the accepted commands are on the log, so that another replica may lead. */
  stepDown(): Promise<LeadershipTransfer | undefined>;
  /** Steps down, and stores the state for the next start. */
  close(): Promise<void>;
}
