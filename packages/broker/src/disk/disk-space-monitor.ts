/** Polls the free space of the data directory and reports when a watermark is crossed (spec 15 §6). */
import type { BrokerLogger } from '../broker-logger.js';
import type { Timer } from '@grevy/protocol';
import { afterAligned, SYSTEM_RUNTIME } from '@grevy/runtime';
import { diskLevel, type DiskLevel, type DiskWatermarks } from './disk-watermarks.js';

export interface DiskSpaceMonitorOptions {
  readonly watermarks: DiskWatermarks;
  readonly directory: string;
  readonly freeBytes: (directory: string) => Promise<number>;
  readonly logger: BrokerLogger;
  /** Called when the free space crosses the watermark for accepting commands, in either direction. */
  readonly onChange: (isEnough: boolean) => void;
  /** Called when the free space crosses the watermark for growing the log, in either direction. */
  readonly onLogCapacity?: ((hasCapacity: boolean) => void) | undefined;
}

export class DiskSpaceMonitor {
  #level: DiskLevel = 'enough';
  #freeBytes: number | undefined;
  #timer: Timer | undefined;
  #isClosed = false;

  /** Starts the monitor. The promise resolves after the first check of the free space. */
  static async start(options: DiskSpaceMonitorOptions): Promise<DiskSpaceMonitor> {
    const monitor = new DiskSpaceMonitor(options);
    await monitor.#check();
    return monitor;
  }

  private constructor(private readonly options: DiskSpaceMonitorOptions) {}

  /** The free bytes at the last check; undefined if that check has failed. */
  get freeBytes(): number | undefined {
    return this.#freeBytes;
  }

  get isEnough(): boolean {
    return this.#level === 'enough';
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  async #check(): Promise<void> {
    const { watermarks, directory, freeBytes, logger } = this.options;
    try {
      this.#freeBytes = await freeBytes(directory);
      if (!this.#isClosed) this.#levelIs(diskLevel(this.#freeBytes, watermarks));
    } catch (error) {
      this.#freeBytes = undefined;
      logger.warn({ error, directory }, 'The free disk space cannot be read; it is assumed to be unchanged');
    }
    if (this.#isClosed) return;
    this.#timer = afterAligned(SYSTEM_RUNTIME, watermarks.checkIntervalMs, () => void this.#check());
  }

  #levelIs(level: DiskLevel): void {
    if (level === this.#level) return;
    const wasEnough = this.isEnough;
    const hadCapacity = this.#level !== 'below-replication';
    const hasCapacity = level !== 'below-replication';
    this.#level = level;
    this.#report(level);
    if (wasEnough !== this.isEnough) this.options.onChange(this.isEnough);
    if (hadCapacity !== hasCapacity) this.options.onLogCapacity?.(hasCapacity);
  }

  #report(level: DiskLevel): void {
    const { watermarks, directory, logger } = this.options;
    const fields = { directory, freeBytes: this.#freeBytes };
    const { processingBytes, replicationBytes } = watermarks;
    switch (level) {
      case 'enough':
        logger.info({ ...fields, processingBytes }, 'Disk space is available again: commands are accepted');
        return;
      case 'below-processing':
        logger.error(
          { ...fields, processingBytes },
          'Out of disk space: commands are rejected and processing is paused until there is more free space',
        );
        return;
      case 'below-replication':
        logger.error(
          { ...fields, replicationBytes },
          'Out of disk space: there is hardly any space left for the log',
        );
    }
  }
}
