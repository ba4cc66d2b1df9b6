/**
 * Tells when a copy of a log is away or stays behind: the partition works, but the loss of one more broker may stop it. A copy
 * that is behind and gets closer is no news.
 */
import type { BrokerLogger } from '@grevy/broker';
import type { Runtime, Timer } from '@grevy/protocol';
import type { MissingCopy } from '../jetstream/missing-copies.js';
import { COPIES_PERIOD_MS, COPY_BEHIND_MS } from '../limits.js';

export interface CopyWatchOptions {
  readonly partitionId: number;
  /** @throws when the log does not answer */
  readonly missingCopies: () => Promise<readonly MissingCopy[]>;
  readonly runtime: Pick<Runtime, 'after'>;
  readonly logger: Pick<BrokerLogger, 'info' | 'warn'>;
}

interface Watched {
  readonly lag: number;
  /** For how long it has not come closer. */
  readonly stuckMs: number;
  readonly wasTold: boolean;
}

export class CopyWatch {
  /** By the name of the server. */
  #watched: ReadonlyMap<string, Watched> = new Map();
  #timer: Timer;

  constructor(private readonly options: CopyWatchOptions) {
    this.#timer = this.#lookLater();
  }

  stop(): void {
    this.#timer.cancel();
  }

  #lookLater(): Timer {
    return this.options.runtime.after(COPIES_PERIOD_MS, () => {
      this.#timer = this.#lookLater();
      // A log that does not answer is for the watch of stalls to tell.
      this.options.missingCopies().then(
        (copies) => this.#seen(copies),
        () => undefined,
      );
    });
  }

  #seen(copies: readonly MissingCopy[]): void {
    const { partitionId, logger } = this.options;
    const watched = new Map(copies.map((copy) => [copy.server, this.#watch(copy)]));
    for (const [server, { wasTold }] of this.#watched) {
      if (!wasTold || watched.has(server)) continue;
      logger.info(
        { partitionId, server },
        `The replica of partition ${partitionId} on ${server} has caught up`,
      );
    }
    this.#watched = watched;
  }

  #watch({ server, lag, isAway }: MissingCopy): Watched {
    const { partitionId, logger } = this.options;
    const before = this.#watched.get(server);
    const stuckMs = before === undefined || lag < before.lag ? 0 : before.stuckMs + COPIES_PERIOD_MS;
    const tells = stuckMs > 0 && stuckMs % COPY_BEHIND_MS === 0;
    if (tells) {
      const how = isAway ? 'been down' : `been ${lag} entries behind`;
      logger.warn(
        { partitionId, server },
        `The replica of partition ${partitionId} on ${server} has ${how} for ${stuckMs / 1000} s: do not stop another broker`,
      );
    }
    return { lag, stuckMs, wasTold: tells || before?.wasTold === true };
  }
}
