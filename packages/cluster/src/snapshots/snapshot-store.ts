/** The store from which a replica gets the state of its partition, if its own checkpoint is missing or older than the log. */
import type { LogCursor } from '@grevy/log';
import type { StreamErasure } from '../jetstream/stream-erasure.js';

export interface SnapshotContent {
  /** Snapshots with the same id have the same bytes. The id is valid as a file name. */
  readonly id: string;
  readonly byteLength: number;
  /**
   * Yields the snapshot's bytes. They may be used only after the iteration has ended without an error, because the checksum is
   * verified last.
   * @param received the bytes that an interrupted read has already received; they are verified but not transferred again
   * @throws {SnapshotChecksumError} if the checksum is wrong. After any other error, a later read can resume.
   */
  read(received?: AsyncIterable<Uint8Array>, stopped?: AbortSignal): AsyncIterable<Uint8Array>;
}

export class SnapshotChecksumError extends Error {
  override readonly name = 'SnapshotChecksumError';
}

export interface StoredSnapshot extends SnapshotContent {
  /** The log cursor up to which the snapshot's state reflects the log. */
  readonly cursor: LogCursor;
}

export interface SnapshotStore {
  /** Erases purged messages from the stream's files. Undefined in a simulation, which has no files. */
  readonly erasure?: StreamErasure;
  /** Whether a snapshot takes space on the disk of each replica, rather than in an external NATS. */
  readonly isOnBrokerDisks: boolean;
  /** The complete snapshot with the highest position. */
  newest(): Promise<StoredSnapshot | undefined>;
  write(cursor: LogCursor, bytes: AsyncIterable<Uint8Array>): Promise<void>;
  /**
   * Deletes the snapshots that are older than a complete snapshot.
   * @param position the position of that complete snapshot
   */
  deleteBefore(position: number): Promise<void>;
}
