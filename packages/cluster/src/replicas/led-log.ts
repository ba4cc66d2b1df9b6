/** How a broker looks after the log of a partition while it leads: whether it answers, and where its stream is led. */
import type { BrokerLogger } from '@grevy/broker';
import type { Timer } from '@grevy/protocol';
import { STREAM_FOLLOWS_AFTER_MS, STREAM_FOLLOWS_PERIOD_MS } from '../limits.js';
import { StallWatch, type StallWatchOptions } from './stall-watch.js';

export interface LedLogOptions extends StallWatchOptions {
  readonly logger: BrokerLogger;
  /** @throws when it does not succeed */
  readonly leadStreamHere: () => Promise<void>;
}

export class LedLog {
  readonly #stalls: StallWatch;
  #streamTimer: Timer;

  constructor(private readonly options: LedLogOptions) {
    this.#stalls = new StallWatch(options);
    this.#streamTimer = this.#leadStreamHereAfter(STREAM_FOLLOWS_AFTER_MS);
  }

  get isStalled(): boolean {
    return this.#stalls.isStalled;
  }

  stop(): void {
    this.#stalls.stop();
    this.#streamTimer.cancel();
  }

  #leadStreamHereAfter(delayMs: number): Timer {
    const { partitionId, runtime, logger, leadStreamHere } = this.options;
    return runtime.after(delayMs, () => {
      this.#streamTimer = this.#leadStreamHereAfter(STREAM_FOLLOWS_PERIOD_MS);
      leadStreamHere().catch((error: unknown) => {
        logger.debug({ error, partitionId }, 'The stream stays where it is led');
      });
    });
  }
}
