/** Where a replica keeps its checkpoints: in files, or in the memory of a simulation. */
import type { Checkpoints } from '@grevy/store';
import type { SnapshotContent } from '../snapshots/snapshot-store.js';

export interface ReplicaDisk {
  /** The current checkpoints. `replace` and `quarantine` open new ones. */
  readonly checkpoints: Checkpoints;
  /**
   * Checks that the disk has space for a snapshot of this size.
   * @throws {InsufficientSpaceError} if the snapshot would take the disk below a threshold
   */
  requireSpace(bytes: number): Promise<void>;
  /** Copies the newest checkpoint, and verifies the copy; undefined when there is no checkpoint. */
  copy(): Promise<CheckpointCopy | undefined>;
  /** Copies the newest checkpoint into a directory, which must be empty or missing. */
  copyInto(directory: string): Promise<void>;
  /**
   * Downloads a snapshot and replaces the checkpoints, which nobody may use meanwhile.
   * @throws when the download fails. The old checkpoints then stay, and the next call continues the download.
   */
  replace(snapshot: SnapshotContent, options?: DownloadOptions): Promise<void>;
  /** Moves damaged checkpoints aside and continues without a checkpoint. The checkpoints must not be used meanwhile. */
  quarantine?(damage: Error): Promise<void>;
  close(): Promise<void>;
}

export interface DownloadOptions {
  readonly stopped?: AbortSignal;
  readonly onProgress?: (doneBytes: number) => void;
}

export interface CheckpointCopy {
  readonly byteLength: number;
  read(): AsyncIterable<Uint8Array>;
  remove(): Promise<void>;
}
