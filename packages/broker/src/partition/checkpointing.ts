/**
 * Takes checkpoints of the state while the partition keeps processing (ADR 4).
 *
 * Invariants:
 *  1. A checkpoint shows the state at one position, although it is encoded in slices between turns.
 *  2. A checkpoint is committed only after the log is durable up to that position.
 *  3. Compaction keeps every record that the newest checkpoint or an exporter needs.
 *  4. A checkpoint is never older than the previous one, and counts no command beyond its position as processed.
 */
import type { EngineState } from '@grevy/engine';
import { invariant, type Runtime } from '@grevy/protocol';
import { Housekeeping } from '@grevy/runtime';
import type { Checkpoints } from '@grevy/store';
import type { ReplayStart } from '../core/replay.js';
import { CHECKPOINT_SLICE_BYTES, CHECKPOINT_SLICE_ENTITIES, EVICTION_SLICE_ENTITIES } from '../limits.js';
import { writeCheckpointMetadata, type CheckpointMetadata } from './checkpoint-metadata.js';

export interface CheckpointingEvents {
  /** Resolves when the log is durable up to the position, and rejects if the append has failed. */
  whenConfirmed(position: number): Promise<void>;
  /** Called when a checkpoint has been committed. */
  onCommitted(checkpoint: ReplayStart): Promise<void>;
}

export class Checkpointing {
  #running: Promise<number> | undefined;

  constructor(
    private readonly state: EngineState,
    private readonly store: Checkpoints,
    private readonly runtime: Runtime,
    private readonly events: CheckpointingEvents,
  ) {}

  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  /** Resolves when the running checkpoint, if there is one, has succeeded or failed. */
  async settled(): Promise<void> {
    while (this.#running !== undefined) await this.#running.catch(() => undefined);
  }

  /**
   * Takes a checkpoint of the current state. It must be called between turns.
   * @returns the duration of the commit, in milliseconds
   * @throws CheckpointError if the write fails; the next checkpoint then includes the unwritten changes
   */
  take(at: ReplayStart): Promise<number> {
    this.#running ??= this.#write(at).finally(() => {
      this.#running = undefined;
    });
    return this.#running;
  }

  async #write(at: ReplayStart): Promise<number> {
    invariant(
      at.position >= this.store.position,
      `A checkpoint at position ${at.position} would replace the newer one at ${this.store.position}`,
    );
    invariant(
      at.lastProcessedPosition <= at.position,
      `A checkpoint at position ${at.position} counts the command at ${at.lastProcessedPosition} as processed`,
    );
    const { tables, keys } = this.state;
    const metadata: CheckpointMetadata = {
      lastProcessedPosition: at.lastProcessedPosition,
      keyCounter: keys.counter,
    };
    const writer = this.store.begin({ dropsIndexes: tables.hasUnstoredIndexes });
    tables.beginCheckpoint();
    let committed = false;
    let persistMs: number;
    try {
      const nextSlice = () => tables.nextChanges(CHECKPOINT_SLICE_ENTITIES, CHECKPOINT_SLICE_BYTES);
      for (let slice = nextSlice(); slice !== undefined; slice = nextSlice()) {
        await writer.write(slice.table, slice.changes);
        await Housekeeping.of(this.runtime).yieldToCommands();
      }
      await this.events.whenConfirmed(at.position);
      const persistingSince = this.runtime.monotonicMs();
      await writer.commit(at.position, writeCheckpointMetadata(metadata));
      persistMs = this.runtime.monotonicMs() - persistingSince;
      committed = true;
    } finally {
      if (!committed) await writer.abort();
      tables.endCheckpoint(committed);
    }
    await this.events.onCommitted(at);
    await this.#evictColdEntities();
    return persistMs;
  }

  async #evictColdEntities(): Promise<void> {
    let inSlice = 0;
    for (const count of this.state.tables.evict()) {
      inSlice += count;
      if (inSlice < EVICTION_SLICE_ENTITIES) continue;
      inSlice = 0;
      await Housekeeping.of(this.runtime).yieldToCommands();
    }
  }
}
