/**
 * A partition stands still while a backup notes where it is. All partitions do at the same time: so none has seen what
 * another one has not done yet. Nobody may hold it for long.
 */
import type { Runtime, Timer } from '@grevy/protocol';
import { BACKUP_HOLD_MS } from '../limits.js';
import type { Partition } from '../partition/partition.js';

interface Held {
  readonly partition: Partition;
  readonly wasPaused: boolean;
  readonly timer: Timer;
}

export class BackupHold {
  #held: Held | undefined;

  constructor(private readonly runtime: Pick<Runtime, 'after'>) {}

  /** Resolves when the log has all that the partition has done, and it does nothing more. */
  async begin(partition: Partition | undefined): Promise<void> {
    this.#end();
    if (partition === undefined) throw new Error('The partition has another leader.');
    const wasPaused = partition.isPaused;
    const timer = this.runtime.after(BACKUP_HOLD_MS, () => this.#end());
    this.#held = { partition, wasPaused, timer };
    partition.pause();
    await partition.allWritten();
  }

  /** @throws when it has not stood still all the time, or has another leader now */
  release(partition: Partition | undefined): void {
    const isWhole = this.#held !== undefined && this.#held.partition === partition;
    this.#end();
    if (!isWhole) throw new Error('The partition resumed before all others had paused for the backup.');
  }

  #end(): void {
    const held = this.#held;
    this.#held = undefined;
    held?.timer.cancel();
    if (held !== undefined && !held.wasPaused && held.partition.health !== 'DEAD') held.partition.resume();
  }
}
