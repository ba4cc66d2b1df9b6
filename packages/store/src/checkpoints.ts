/**
 * The port between a partition and its checkpoints: the state as bytes, by table and key, together with the position of the
 * log that it reflects.
 *
 * Invariant: entities, position and metadata of a checkpoint appear together or not at all.
 */
import type { EntityChange } from './change-batch.js';
import type { EntityKey } from './checkpoint-error.js';

export interface NextCheckpointOptions {
  /** Whether the index tables of the previous checkpoint are deleted before the new checkpoint is written. */
  readonly dropsIndexes?: boolean;
}

export interface RewriteOptions {
  /** Rejects if the directory's disk does not have this many bytes to spare. */
  readonly requireSpace: (directory: string, bytes: number) => Promise<void>;
  readonly syncDirectory: (directory: string) => Promise<void>;
}

/** Reads one checkpoint while newer ones are written. The file cannot reuse its pages until it is released. */
export interface PinnedCheckpoint extends Pick<Checkpoints, 'read'> {
  release(): void;
}

export interface Checkpoints {
  /** The position of the log that the newest checkpoint reflects; 0 when there is none. */
  readonly position: number;
  /** The metadata of the newest checkpoint; empty without a checkpoint. */
  readonly metadata: Uint8Array;
  /** The tables of the newest checkpoint, except for the index tables, whose names begin with `#`. */
  readonly tables: readonly string[];
  /** Size of the newest checkpoint on disk or in memory; 0 once the store is closed. */
  readonly sizeBytes: number;
  /** The approximate size of a compacted copy, which excludes the file's free pages. */
  readonly usedBytes?: number;
  /**
   * Whether a new checkpoint should be written soon because reads have mapped much of the file into memory. Writing a checkpoint
   * unmaps the file.
   */
  readonly wantsCheckpoint?: boolean;
  /**
   * The bytes of one entity in the newest checkpoint; undefined when it is not there.
   * @throws CheckpointCorruptionError when they are damaged
   */
  read(table: string, key: EntityKey): Uint8Array | undefined;
  /**
   * Yields all entities of a table in the newest checkpoint. Numeric keys come in ascending order.
   * @throws CheckpointCorruptionError at a damaged entity, or at the end if entities are missing
   */
  scan(table: string): Iterable<readonly [EntityKey, Uint8Array]>;
  /** Keeps the newest checkpoint readable until it is released, even while later checkpoints are written. */
  readonly pin?: () => PinnedCheckpoint;
  /** Starts the next checkpoint. @throws CheckpointWriteError while another one is written */
  begin(options?: NextCheckpointOptions): NextCheckpoint;
  /**
   * Called after recovery has loaded the tables that it needs. Verifies all tables if the checkpoint is small.
   * @throws CheckpointCorruptionError
   */
  readonly verifyIfSmall?: () => void;
  /**
   * Verifies the whole checkpoint in the background. If that finds damage, the store rejects all further reads and writes.
   * @throws CheckpointError
   */
  readonly verify?: () => Promise<void>;
  /**
   * Replaces the file by one without the remains of deleted entities. Reads continue, and `begin` cancels the rewrite.
   * @throws when the file is in use, or the disk has no space for a copy
   */
  readonly rewrite?: (options: RewriteOptions) => Promise<void>;
  readonly isRewriting?: boolean;
  /** Identifies the write that a running checkpoint waits for, if any. It stays the same object while there is no progress. */
  readonly awaitedWrite?: object | undefined;
  /** Whether `verify` or a read has found damage. */
  readonly isDamaged?: boolean;
  /** Aborts a checkpoint that is being written, and releases the files and the memory. */
  close(): Promise<void>;
}

/** A checkpoint that is being written. The previous checkpoint stays valid until this one is committed. */
export interface NextCheckpoint {
  /**
   * Adds changes of one table to the checkpoint. The changes are copied before the method returns. Resolves when the store can
   * take more.
   */
  write(table: string, changes: readonly EntityChange[]): Promise<void>;
  /** Commits the changes as the state at `position` of the log. */
  commit(position: number, metadata: Uint8Array): Promise<void>;
  abort(): Promise<void>;
}
