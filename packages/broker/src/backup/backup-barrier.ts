/**
 * Pauses a partition while a backup records its position. All partitions wait at this barrier at the same time, so their
 * positions form a consistent cut. A timeout ends the pause.
 */
import type { Runtime, Timer } from '@grevy/protocol';
import { BACKUP_BARRIER_TIMEOUT_MS } from '../limits.js';
import type { Partition } from '../partition/partition.js';

interface PausedPartition {
  readonly partition: Partition;
  readonly wasPaused: boolean;
  readonly timer: Timer;
}

export class BackupBarrier {
  #paused: PausedPartition | undefined;

  constructor(private readonly runtime: Pick<Runtime, 'after'>) {}

  /** Pauses the partition, and resolves when all its records are durable. */
  async begin(partition: Partition | undefined): Promise<void> {
    this.#end();
    if (partition === undefined) throw new Error('The partition has another leader.');
    const wasPaused = partition.isPaused;
    const timer = this.runtime.after(BACKUP_BARRIER_TIMEOUT_MS, () => this.#end());
    this.#paused = { partition, wasPaused, timer };
    partition.pause();
    await partition.allWritten();
  }

  /**
   * Resumes the partition after its pause for a backup.
   * @throws if the pause had already ended, or the partition's leader has changed
   */
  release(partition: Partition | undefined): void {
    const isWhole = this.#paused !== undefined && this.#paused.partition === partition;
    this.#end();
    if (!isWhole) throw new Error('The partition resumed before all others had paused for the backup.');
  }

  #end(): void {
    const paused = this.#paused;
    this.#paused = undefined;
    paused?.timer.cancel();
    if (paused !== undefined && !paused.wasPaused && paused.partition.health !== 'DEAD')
      paused.partition.resume();
  }
}
