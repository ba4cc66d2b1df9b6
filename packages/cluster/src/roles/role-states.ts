/** What a replica needs of the state of its partition, in each role. */
import type { FollowedBatch, LeadershipTransfer, LogCursor, LogWriter } from '@grevy/log';

/** The state of a partition on a follower. */
export interface FollowingState {
  /** The log cursor after the last entry that the state reflects. */
  readonly cursor: LogCursor;
  apply(batch: FollowedBatch): void;
  /**
   * A promise that the next batch has to wait for, while the state grows faster than its checkpoint is written. Otherwise it
   * returns undefined.
   */
  backPressure?(): Promise<void> | undefined;
  /**
   * Turns this follower into the leader. The returned object takes over the partition's state, so this object must not be used
   * afterwards.
   */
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
