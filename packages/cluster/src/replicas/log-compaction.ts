/**
 * Keeps the shared log of a partition as short as its readers allow. The partition's leader takes these steps:
 *
 *  1. it copies a new checkpoint, and verifies the copy;
 *  2. it stores the copy as a snapshot, and reads it back (snapshots/jetstream-snapshots.ts);
 *  3. it deletes the older snapshots, once no replica is downloading one;
 *  4. it compacts the log below what the snapshot, the exporters and the replicas still need.
 *
 * Each step begins only after the previous step is durable, so a crash leaves more of the log than is needed, never less. For
 * the same reason, a deposed leader that has not noticed the failover does no harm.
 */
import { neededPosition, type BrokerLogger, type ReportProgress, type Transfers } from '@grevy/broker';
import type { PartitionLog } from '@grevy/log';
import type { Runtime, Timer } from '@grevy/protocol';
import { Housekeeping, staggerMs } from '@grevy/runtime';
import type { LogSize } from '../jetstream/log-size.js';
import { COMPACTION_SLICE_BYTES, KEPT_LOG_MS, SNAPSHOT_SPACE_CHECK_BYTES } from '../limits.js';
import type { SnapshotStore, StoredSnapshot } from '../snapshots/snapshot-store.js';
import type { CheckpointCopy, ReplicaDisk } from './replica-disk.js';
import type { SnapshotPeers } from './snapshot-peers.js';

export interface LogCompactionOptions {
  readonly nodeId: number;
  readonly log: PartitionLog;
  readonly logSize: () => Promise<LogSize>;
  readonly snapshots: SnapshotStore;
  readonly disk: Pick<ReplicaDisk, 'checkpoints' | 'copy' | 'requireSpace'>;
  readonly peers: Pick<SnapshotPeers, 'areDownloading' | 'requireSpace'>;
  readonly transfers: Transfers;
  /** Takes a checkpoint of the state as it is now. */
  readonly takeCheckpoint: () => Promise<void>;
  /** Lowest position that an exporter or a replica still has to read. */
  readonly neededPosition: () => number;
  /** The position of the last durable record. */
  readonly lastPosition: () => number;
  readonly periodMs: number;
  /**
   * A snapshot is due when the log has grown by this many bytes since the last snapshot, and by more than that snapshot's size.
   */
  readonly compactionBytes: number;
  readonly runtime: Runtime;
  readonly logger: BrokerLogger;
}

export class LogCompaction {
  readonly #options: LogCompactionOptions;
  readonly #stopped = new AbortController();
  #timer: Timer | undefined;
  #running: Promise<void> = Promise.resolve();
  /** Whether the store may still have snapshots that a newer one has superseded. */
  #hasSuperseded = false;

  /** Starts checking periodically whether the log should be compacted. */
  constructor(options: LogCompactionOptions) {
    this.#options = options;
    const { periodMs, nodeId, log } = options;
    this.#checkAfter(periodMs + staggerMs(periodMs, { nodeId, partitionId: log.partitionId }));
  }

  /**
   * Writes a snapshot now if the state has changed, and compacts the log.
   * @throws if that fails
   */
  now(): Promise<void> {
    return this.#next(true);
  }

  /**
   * Compacts the log up to the position. A new snapshot is written first, unless an existing one covers the position. Resolves to
   * true if the log up to the position and the superseded snapshots are gone.
   */
  async upTo(position: number): Promise<boolean> {
    const { snapshots, log } = this.#options;
    // The caller wants to erase data, and old snapshots may still contain that data. This flag makes the next compaction delete
    // the old snapshots, including those of an earlier leader.
    this.#hasSuperseded = true;
    await this.#next(((await snapshots.newest())?.cursor.position ?? 0) < position);
    return (await log.find('start')).position >= position && !this.#hasSuperseded;
  }

  /** Stops compacting, and aborts a snapshot that is being written. */
  stop(): void {
    this.#stopped.abort();
    this.#timer?.cancel();
  }

  /** Plans a periodic compaction. It keeps the newest records, in which a gateway may have to look for a lost response. */
  #checkAfter(delayMs: number): void {
    const { runtime, lastPosition } = this.#options;
    const keptMs = Math.min(delayMs, KEPT_LOG_MS);
    this.#timer = runtime.after(delayMs - keptMs, () => this.#compactAfter(keptMs, lastPosition() + 1));
  }

  #compactAfter(delayMs: number, keptPosition: number): void {
    const { runtime, periodMs, logger, log } = this.#options;
    this.#timer = runtime.after(delayMs, () => {
      const { partitionId } = log;
      void this.#next(false, keptPosition)
        .catch((error: unknown) => {
          if (this.#stopped.signal.aborted) return;
          logger.warn(
            { error, partitionId },
            `The log of partition ${partitionId} could not be compacted; this is retried: ${String(error)}`,
          );
        })
        .then(() => {
          if (!this.#stopped.signal.aborted) this.#checkAfter(periodMs);
        });
    });
  }

  /** Runs one compaction at a time. */
  #next(isWanted: boolean, keptPosition = Infinity): Promise<void> {
    this.#running = this.#running.catch(() => undefined).then(() => this.#compact(isWanted, keptPosition));
    return this.#running;
  }

  async #compact(isWanted: boolean, keptPosition: number): Promise<void> {
    const { snapshots, logSize, compactionBytes } = this.#options;
    if (this.#stopped.signal.aborted) return;
    const newest = await snapshots.newest();
    let position = newest?.cursor.position;
    try {
      if (isWanted || isSnapshotDue(await logSize(), newest, compactionBytes)) {
        position = (await this.#write(newest)) ?? position;
      }
    } finally {
      // Compact even if no new snapshot was written. If the disk was too full for it, compacting up to the previous snapshot may
      // free enough space.
      if (position !== undefined) await this.#deleteUpTo(position, keptPosition);
    }
  }

  async #deleteUpTo(position: number, keptPosition: number): Promise<void> {
    const { snapshots, log, peers, neededPosition } = this.#options;
    if (this.#hasSuperseded && !peers.areDownloading) {
      await snapshots.deleteBefore(position);
      this.#hasSuperseded = false;
    }
    if (this.#stopped.signal.aborted) return;
    for (const end of await this.#slicesBefore(Math.min(position + 1, keptPosition, neededPosition()))) {
      if (this.#stopped.signal.aborted) return;
      // `neededPosition()` is called again before each slice of the log is deleted, because a backup that needs these records may
      // have begun meanwhile.
      await log.compactBefore(Math.min(end, neededPosition()));
    }
  }

  /**
   * Splits a compaction into slices. NATS reads every block that it deletes and stores no entry meanwhile, so one large purge
   * would block the partition for seconds.
   */
  async #slicesBefore(position: number): Promise<readonly number[]> {
    const { log, logSize } = this.#options;
    const { bytes, firstEntry, lastEntry } = await logSize();
    if (bytes <= COMPACTION_SLICE_BYTES) return [position];
    const start = await log.find('start');
    if (position <= start.position) return [];
    const share = ((await log.find(position)).entry - start.entry) / (lastEntry - firstEntry + 1);
    const length = Math.ceil((share * bytes) / COMPACTION_SLICE_BYTES);
    const records = position - start.position;
    return Array.from({ length }, (_, index) => start.position + Math.ceil((records * (index + 1)) / length));
  }

  /**
   * Takes a checkpoint and uploads it as a snapshot, unless that would free no part of the log.
   * @returns the position of the new snapshot, if one was written
   */
  async #write(newest: StoredSnapshot | undefined): Promise<number | undefined> {
    const { log, disk, snapshots, takeCheckpoint, peers, transfers } = this.#options;
    await takeCheckpoint();
    // `disk.copy()` below may copy a checkpoint that is newer than the current one. This log cursor is valid for that checkpoint
    // too, because a newer checkpoint never needs older records.
    const cursor = await log.find(neededPosition(disk.checkpoints));
    if (cursor.position <= (newest?.cursor.position ?? 0)) return undefined;
    // No snapshot is taken while a replica downloads an older one. That replica needs the log from the older snapshot on, so the
    // log could not be compacted anyway.
    if (this.#stopped.signal.aborted || peers.areDownloading) return undefined;
    const bytes = disk.checkpoints.usedBytes ?? disk.checkpoints.sizeBytes;
    await this.#requireSpace(bytes, bytes);
    const copy = await disk.copy();
    if (copy === undefined) return undefined;
    try {
      await transfers.track({ partitionId: log.partitionId, kind: 'STATE' }, (report) =>
        snapshots.write(cursor, this.#upload(copy, report)),
      );
      this.#hasSuperseded = true;
      return cursor.position;
    } finally {
      await copy.remove();
    }
  }

  async #requireSpace(uploadBytes: number, copyBytes = 0): Promise<void> {
    const { snapshots, disk, peers } = this.#options;
    const streamBytes = snapshots.isOnBrokerDisks ? uploadBytes : 0;
    await disk.requireSpace(copyBytes + streamBytes);
    peers.requireSpace(streamBytes);
  }

  async *#upload(copy: CheckpointCopy, report: ReportProgress): AsyncGenerator<Uint8Array> {
    const pace = Housekeeping.of(this.#options.runtime).pace('snapshot');
    let [doneBytes, checkedBytes] = [0, 0];
    for await (const piece of copy.read()) {
      if (this.#stopped.signal.aborted) throw new Error('This broker does not lead the partition any more.');
      if (doneBytes - checkedBytes >= SNAPSHOT_SPACE_CHECK_BYTES) {
        checkedBytes = doneBytes;
        await this.#requireSpace(copy.byteLength - doneBytes);
      }
      yield piece;
      doneBytes += piece.length;
      report(doneBytes, copy.byteLength);
      await pace({ copiedBytes: piece.length });
    }
  }
}

/**
 * Whether a snapshot is due: the part of the log that it would free must be at least `compactionBytes`, and at least as large as
 * the last snapshot.
 */
export function isSnapshotDue(
  { bytes, firstEntry, lastEntry }: LogSize,
  newest: Pick<StoredSnapshot, 'cursor' | 'byteLength'> | undefined,
  compactionBytes: number,
): boolean {
  const behind = lastEntry - Math.max(newest?.cursor.entry ?? 0, firstEntry - 1);
  const bytesBehind = (bytes * behind) / Math.max(1, lastEntry - firstEntry + 1);
  return bytesBehind >= Math.max(compactionBytes, newest?.byteLength ?? 0);
}
