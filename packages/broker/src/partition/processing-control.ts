/** Controls whether a replica processes commands. Pauses, write blockers and rules stay in force when the replica's role changes. */
import type { EngineSettings } from '@grevy/engine';
import type { Partition } from './partition.js';
import { isProcessingPaused, storeProcessingPaused } from './processing-pause-file.js';

/**
 * The reasons why a partition rejects commands:
 * - `disk-space`: the free disk space is below its threshold.
 * - `full-log`: a write has found the disk full before the threshold was reached, and is waiting.
 * - `exporter-lag`: an exporter is so far behind that commands must wait for it.
 */
export type WriteBlocker = 'disk-space' | 'full-log' | 'exporter-lag';

export class ProcessingControl {
  readonly #blockers = new Set<WriteBlocker>();
  #leader: Partition | undefined;
  #isPaused: boolean;
  #rules: Partial<EngineSettings> | undefined;

  /**
   * Creates the control, and restores a pause from before a restart.
   * @param directory the partition's directory, in which a pause is stored across restarts; undefined if everything is kept in
   * memory
   */
  static async open(directory: string | undefined): Promise<ProcessingControl> {
    return new ProcessingControl(directory, directory !== undefined && (await isProcessingPaused(directory)));
  }

  private constructor(
    private readonly directory: string | undefined,
    isPaused: boolean,
  ) {
    this.#isPaused = isPaused;
  }

  /** The leading partition; undefined while the replica does not lead. */
  get leader(): Partition | undefined {
    return this.#leader;
  }

  /** Whether an operator has paused processing. */
  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** Whether the replica rejects commands, or would reject them if it were the leader. */
  get isBlocked(): boolean {
    return this.#blockers.size > 0;
  }

  setLeader(partition: Partition | undefined): void {
    this.#leader = partition;
    this.#admitCommands();
    if (this.#isPaused) partition?.pause();
    if (this.#rules !== undefined) partition?.followRules(this.#rules);
  }

  followRules(settings: Partial<EngineSettings>): void {
    this.#rules = settings;
    this.#leader?.followRules(settings);
  }

  /**
   * Pauses or resumes processing, and stores that state.
   * @throws Error when the partition has stopped, or the pause cannot be stored
   */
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
