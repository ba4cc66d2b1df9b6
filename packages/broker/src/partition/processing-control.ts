/** Whether a replica processes commands. A pause, and whatever blocks writing, outlast every change of its role. */
import type { Partition } from './partition.js';
import { isProcessingPaused, storeProcessingPaused } from './processing-pause-file.js';

/**
 * - `disk-space`: the free space is below its watermark.
 * - `full-log`: a write has found the disk full before the watermarks did, and waits.
 * - `exporter-lag`: an exporter is so far behind that commands must wait for it.
 */
export type WriteBlocker = 'disk-space' | 'full-log' | 'exporter-lag';

export class ProcessingControl {
  readonly #blockers = new Set<WriteBlocker>();
  #leader: Partition | undefined;
  #isPaused: boolean;

  /** @param directory of the partition, which keeps a pause across restarts; undefined when all is kept in memory */
  static async open(directory: string | undefined): Promise<ProcessingControl> {
    return new ProcessingControl(directory, directory !== undefined && (await isProcessingPaused(directory)));
  }

  private constructor(
    private readonly directory: string | undefined,
    isPaused: boolean,
  ) {
    this.#isPaused = isPaused;
  }

  /** Undefined while the replica does not lead. */
  get leader(): Partition | undefined {
    return this.#leader;
  }

  /** Whether an operator has paused it. */
  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** Whether it rejects commands, or would as the leader. */
  get isBlocked(): boolean {
    return this.#blockers.size > 0;
  }

  setLeader(partition: Partition | undefined): void {
    this.#leader = partition;
    this.#admitCommands();
    if (this.#isPaused) partition?.pause();
  }

  /** @throws Error when the partition has stopped, or the pause cannot be stored */
  async setPaused(isPaused: boolean): Promise<void> {
    this.#isPaused = isPaused;
    if (isPaused) this.#leader?.pause();
    else this.#leader?.resume();
    if (this.directory !== undefined) await storeProcessingPaused(this.directory, isPaused);
  }

  setBlocked(blocker: WriteBlocker, isBlocked: boolean): void {
    if (isBlocked) this.#blockers.add(blocker);
    else this.#blockers.delete(blocker);
    this.#admitCommands();
  }

  #admitCommands(): void {
    this.#leader?.diskSpace(!this.isBlocked);
  }
}
