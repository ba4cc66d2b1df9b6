/** The checkpoints of a replica. If the log no longer reaches back to them, the newest snapshot replaces them. */
import { neededPosition, Transfers, type BrokerLogger } from '@grevy/broker';
import { isTrimmed, type PartitionLog } from '@grevy/log';
import type { Runtime } from '@grevy/protocol';
import { sleep } from '@grevy/runtime';
import type { Checkpoints } from '@grevy/store';
import { lostRecords } from '../jetstream/lost-log.js';
import { LOST_LOG_MS, SNAPSHOT_RETRY_MS, WAITING_LINE_MS } from '../limits.js';
import type { SnapshotStore, StoredSnapshot } from '../snapshots/snapshot-store.js';
import type { ReplicaDisk } from './replica-disk.js';
import { hasOtherBatch, type HighWaterMark } from './high-water-mark.js';

export interface ReplicaStateOptions {
  readonly disk: ReplicaDisk;
  readonly log: PartitionLog;
  readonly snapshots: SnapshotStore;
  readonly runtime: Runtime;
  readonly logger: BrokerLogger;
}

export class ReplicaState {
  /** Tracks the running download or upload of a snapshot. */
  readonly transfers: Transfers;
  #isMissing = false;
  /** The snapshot whose download has begun. Its retries are not logged as new starts. */
  #unfinishedId: string | undefined;

  constructor(private readonly options: ReplicaStateOptions) {
    this.transfers = new Transfers(options.runtime, options.logger);
  }

  /** Whether the replica has no usable state until a snapshot has arrived. */
  get isMissing(): boolean {
    return this.#isMissing;
  }

  /** The current checkpoints. A snapshot replaces the object. */
  get checkpoints(): Checkpoints {
    return this.options.disk.checkpoints;
  }

  /** Whether the log reaches back to the newest checkpoint. */
  async isWithinLog(): Promise<boolean> {
    const { position } = await this.options.log.find('start');
    return position < neededPosition(this.checkpoints);
  }

  /**
   * Downloads the newest snapshot if the log no longer reaches back to the newest checkpoint, and retries until that succeeds.
   * The checkpoints must not be used meanwhile.
   * @returns whether a snapshot was needed
   * @throws {LogError} CLOSED
   */
  async catchUp(closed: AbortSignal): Promise<boolean> {
    const { snapshots, log, logger, runtime } = this.options;
    const { partitionId } = log;
    let isReplaced = false;
    let lastLineMs = runtime.monotonicMs();
    while (!closed.aborted && !(await this.isWithinLog())) {
      this.#isMissing = true;
      try {
        const snapshot = await snapshots.newest();
        if (snapshot === undefined) throw new Error('There is none.');
        await this.#download(snapshot, closed);
        this.#unfinishedId = undefined;
        isReplaced = true;
      } catch (error) {
        if (closed.aborted) break;
        if (runtime.monotonicMs() - lastLineMs >= WAITING_LINE_MS) {
          lastLineMs = runtime.monotonicMs();
          logger.warn(
            { partitionId },
            `Waiting for the snapshot of partition ${partitionId}: ${String(error)}`,
          );
        }
        await sleep(runtime, SNAPSHOT_RETRY_MS, closed);
      }
    }
    if (!closed.aborted) this.#isMissing = false;
    return isReplaced;
  }

  #download(snapshot: StoredSnapshot, stopped: AbortSignal): Promise<void> {
    const { disk, log, logger } = this.options;
    const { partitionId } = log;
    const { id, cursor, byteLength } = snapshot;
    if (id !== this.#unfinishedId) {
      logger.info(
        { partitionId, position: cursor.position, bytes: byteLength },
        `Partition ${partitionId} starts from a snapshot, because the log no longer contains the records that this broker missed`,
      );
    }
    this.#unfinishedId = id;
    return this.transfers.track({ partitionId, kind: 'STATE' }, (report) =>
      disk.replace(snapshot, { stopped, onProgress: (doneBytes) => report(doneBytes, byteLength) }),
    );
  }

  /**
   * Runs a step that reads the log from its start. If the step fails and the log was compacted meanwhile, the replica catches up
   * from a snapshot if necessary, and runs the step again.
   */
  async despiteCompaction(closed: AbortSignal, step: () => Promise<void>): Promise<void> {
    const { log } = this.options;
    for (;;) {
      const { position } = await log.find('start');
      await this.catchUp(closed);
      try {
        return await step();
      } catch (error) {
        if (closed.aborted || (await log.find('start')).position === position) throw error;
      }
    }
  }

  /**
   * Checks that the log contains the records of the newest checkpoint and the replica's high-water mark. A log that has lost its
   * end, or was recreated, would reuse their positions for other records.
   * @throws {ClusterError} LOST_LOG
   */
  async refuseLostLog(seen?: HighWaterMark): Promise<void> {
    const { log, runtime, logger } = this.options;
    const position = Math.max(this.checkpoints.position, seen?.position ?? 0);
    const sinceMs = runtime.monotonicMs();
    let lastLineMs = sinceMs;
    while (position > 0 && (await endsBefore(log, position))) {
      if (runtime.monotonicMs() - sinceMs >= LOST_LOG_MS) throw lostRecords(log.partitionId, position);
      if (runtime.monotonicMs() - lastLineMs >= WAITING_LINE_MS) {
        lastLineMs = runtime.monotonicMs();
        const { partitionId } = log;
        logger.warn(
          { partitionId },
          `Waiting for the log of partition ${partitionId} to reach position ${position}, which this broker has read`,
        );
      }
      await new Promise<void>((resolve) => runtime.after(SNAPSHOT_RETRY_MS, resolve));
    }
    if (seen !== undefined && (await hasOtherBatch(log, seen)))
      throw lostRecords(log.partitionId, seen.position);
  }
}

async function endsBefore(log: PartitionLog, position: number): Promise<boolean> {
  try {
    return (await log.find(position + 1)).position < position;
  } catch (error) {
    // If the lookup fails because the position has been compacted away, the log once contained it. So the log does not end before
    // that position.
    if (isTrimmed(error)) return false;
    throw error;
  }
}
