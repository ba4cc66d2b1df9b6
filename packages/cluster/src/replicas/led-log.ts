/** How a broker looks after the log of a partition while it leads: whether it answers, its copies, and where its stream is led. */
import type { BrokerLogger } from '@grevy/broker';
import type { Timer } from '@grevy/protocol';
import { STREAM_FOLLOWS_AFTER_MS, STREAM_FOLLOWS_PERIOD_MS } from '../limits.js';
import { CopyWatch, type CopyWatchOptions } from './copy-watch.js';
import { StallWatch, type StallWatchOptions } from './stall-watch.js';

/** The stream that keeps a log. */
export interface LogStream extends Pick<CopyWatchOptions, 'missingCopies'> {
  /** Has it led on this machine, if that has a copy which is up to date. @throws when it does not succeed */
  readonly leadHere: () => Promise<void>;
}

export interface LedLogOptions extends StallWatchOptions {
  readonly logger: BrokerLogger;
  readonly stream: LogStream;
}

export class LedLog {
  readonly #stalls: StallWatch;
  readonly #copies: CopyWatch;
  #streamTimer: Timer;

  constructor(private readonly options: LedLogOptions) {
    this.#stalls = new StallWatch(options);
    this.#copies = new CopyWatch({ ...options, ...options.stream });
    this.#streamTimer = this.#leadStreamHereAfter(STREAM_FOLLOWS_AFTER_MS);
  }

  get isStalled(): boolean {
    return this.#stalls.isStalled;
  }

  stop(): void {
    this.#stalls.stop();
    this.#copies.stop();
    this.#streamTimer.cancel();
  }

  #leadStreamHereAfter(delayMs: number): Timer {
    const { partitionId, runtime, logger, stream } = this.options;
    return runtime.after(delayMs, () => {
      this.#streamTimer = this.#leadStreamHereAfter(STREAM_FOLLOWS_PERIOD_MS);
      stream.leadHere().catch((error: unknown) => {
        logger.debug({ error, partitionId }, 'The stream stays where it is led');
      });
    });
  }
}
