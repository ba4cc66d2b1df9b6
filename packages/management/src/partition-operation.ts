/** What operators (and the broker itself) can ask of a partition. Plain data: it is also sent to partition threads. */
import type { Key } from '@grevy/protocol';

export type RefusedRecordsOperation =
  /** Exports lines of a file of refused records; those that are refused again go into this broker's file. */
  | { readonly kind: 'retry-refused-records'; readonly exporterId: string; readonly lines: readonly string[] }
  /** Resets the count of unresolved records, after the operator has discarded them. */
  | { readonly kind: 'forget-refused-records'; readonly exporterId: string };

export type PartitionOperation =
  /** Commands are still written to the log, but not processed; survives a restart, as do the pauses of exporting. */
  | { readonly kind: 'pause-processing' }
  | { readonly kind: 'resume-processing' }
  | { readonly kind: 'pause-exporting' }
  /** Goes on exporting, but keeps the stored positions, so that the log stays as it is. */
  | { readonly kind: 'soft-pause-exporting' }
  | { readonly kind: 'resume-exporting' }
  | RefusedRecordsOperation
  /** Closes the exporters that run on each replica, and forgets their positions. The log keeps all that it has meanwhile. */
  | { readonly kind: 'suspend-replica-exporters' }
  /** Opens those exporters again, also if they have stopped by themselves. */
  | {
      readonly kind: 'resume-replica-exporters';
      /** A gap in the read model is only reported, and the exporters then stay closed. By default the gap is filled. */
      readonly defersGap?: boolean;
    }
  /** Gives them the committed records at once, which a follower otherwise does in large steps. */
  | { readonly kind: 'update-replica-exporters' }
  /** Without disk space clients' commands are refused and nothing is processed or written. */
  | { readonly kind: 'disk-space'; readonly isEnough: boolean }
  /** Removes deleted values from the files (ADR 278). @throws with the reason while that is held up */
  | {
      readonly kind: 'erase-log' | 'erase-checkpoint';
      /** An attempt with the same number continues the one before. */
      readonly pass: number;
      /** Disk space that must stay free. */
      readonly reservedBytes: number;
    }
  | { readonly kind: 'ban-instance'; readonly processInstanceKey: Key }
  /** The log keeps all that it has until `end-backup`, and the newest checkpoint is copied to an empty directory. */
  | { readonly kind: 'begin-backup'; readonly directory: string }
  /** Stands still, for a short time; resolves when the log has all that was done. */
  | { readonly kind: 'hold-for-backup' }
  /** Goes on. @throws when it has not stood still all the time */
  | { readonly kind: 'release-from-backup' }
  | { readonly kind: 'end-backup' };
