/**
 * Detects that a partition's thread hangs, which shows when it stops sending its status. The monitor counts its own checks
 * instead of measuring time, so that a pause of the whole process does not look like a hang.
 */
import type { Runtime, Timer } from '@grevy/protocol';
import type { BrokerLogger } from '../broker-logger.js';
import { HANG_CHECK_PERIOD_MS, SILENT_CHECKS_PER_HANG_LINE, SILENT_CHECKS_UNTIL_HANG } from '../limits.js';

export class HangMonitor {
  readonly #waiting = new Set<() => void>();
  #silentChecks = 0;
  #timer: Timer;

  constructor(
    private readonly partitionId: number,
    private readonly runtime: Pick<Runtime, 'after'>,
    private readonly logger: Pick<BrokerLogger, 'info' | 'error'>,
  ) {
    this.#timer = this.#checkLater();
  }

  get isHung(): boolean {
    return this.#silentChecks >= SILENT_CHECKS_UNTIL_HANG;
  }

  /** Notes that the thread has sent its status, and logs the end of a hang. */
  heard(): void {
    const { partitionId } = this;
    if (this.isHung) {
      this.logger.info(
        { partitionId },
        `The thread of partition ${partitionId} responds again after ${this.#silentSeconds} s`,
      );
    }
    this.#silentChecks = 0;
  }

  /**
   * Resolves to the thread's response, or to undefined as soon as the thread hangs, so that operators still get a result during a
   * hang.
   */
  unlessHung<T>(request: () => Promise<T>): Promise<T | undefined> {
    if (this.isHung) return Promise.resolve(undefined);
    return new Promise((resolve, reject) => {
      const giveUp = () => resolve(undefined);
      this.#waiting.add(giveUp);
      void request()
        .then(resolve, reject)
        .finally(() => this.#waiting.delete(giveUp));
    });
  }

  /** Stops monitoring, so that a thread that has ended is not reported as hung. */
  stop(): void {
    this.#timer.cancel();
    this.#silentChecks = 0;
  }

  get #silentSeconds(): number {
    return (this.#silentChecks * HANG_CHECK_PERIOD_MS) / 1_000;
  }

  #checkLater(): Timer {
    return this.runtime.after(HANG_CHECK_PERIOD_MS, () => {
      this.#timer = this.#checkLater();
      this.#check();
    });
  }

  #check(): void {
    this.#silentChecks += 1;
    if (!this.isHung) return;
    for (const giveUp of this.#waiting) giveUp();
    if ((this.#silentChecks - SILENT_CHECKS_UNTIL_HANG) % SILENT_CHECKS_PER_HANG_LINE !== 0) return;
    const { partitionId } = this;
    this.logger.error(
      { partitionId },
      `The thread of partition ${partitionId} has not responded for ${this.#silentSeconds} s. An exporter may be blocking it, or the disk. Restart this broker if it does not recover`,
    );
  }
}
