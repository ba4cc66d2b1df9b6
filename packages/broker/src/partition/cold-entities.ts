/**
 * Reads evicted entities back from the checkpoint, and remembers if a read has failed. Throwing is not enough, because the engine
 * catches every exception, rejects the command and continues. Results that were computed without the entity must not be
 * committed, so the partition checks `failure` after each round of processing.
 */
import type { Checkpoints } from '@grevy/store';

export class ColdEntities {
  #failure: unknown;

  constructor(private readonly checkpoints: Checkpoints) {}

  /** The error of a failed read; undefined while all reads have succeeded. */
  get failure(): unknown {
    return this.#failure;
  }

  /**
   * Reads the bytes of an evicted entity from the checkpoint.
   * @throws CheckpointError when the checkpoint is damaged
   */
  read(table: string, key: number | string): Uint8Array | undefined {
    try {
      return this.checkpoints.read(table, key);
    } catch (error) {
      this.#failure ??= error;
      throw error;
    }
  }
}
