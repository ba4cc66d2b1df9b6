/**
 * Pauses a partition while a backup records its position. All partitions wait at this barrier at the same time, so none
 * has seen what another one has not done yet. A timeout ends the pause.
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

  /** Resolves when the log has all that the partition has done, and it does nothing more. */
  async begin(partition: Partition | undefined): Promise<void> {
    this.#end();
    if (partition === undefined) throw new Error('The partition has another leader.');
    const wasPaused = partition.isPaused;
    const timer = this.runtime.after(BACKUP_BARRIER_TIMEOUT_MS, () => this.#end());
    this.#paused = { partition, wasPaused, timer };
    partition.pause();
    await partition.allWritten();
  }

  /** @throws when the partition was not paused all the time, or has another leader now */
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
