/** Reads stored data slowly in the background, so that damage is found while it can still be repaired (ADR 267). */
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { Housekeeping, type Pace, sleep, staggerMs } from '@grevy/runtime';
import { Gauge, type Registry } from '@prometheus-io/client';
import type { BrokerLogger } from '../broker-logger.js';
import { FIRST_SCRUB_MS, SCRUB_PERIOD_MS, SCRUB_RETRY_MS } from '../limits.js';

export interface ScrubbedStore {
  readonly name: keyof typeof FIRST_SCRUB_MS;
  /**
   * Verifies all data that is due for a scrub.
   * @throws if it finds damage or cannot finish
   */
  verify(pace: Pace): Promise<void>;
  /** Whether a scrub or any other reader has found damage that is not repaired yet. */
  isDamaged(): boolean;
  /** Set by a store that remembers its scrubs across restarts. Any other store is scrubbed after each start, and then daily. */
  readonly schedule?: {
    isDue(): boolean;
    /** When the last complete pass ended, in epoch milliseconds; undefined if that is unknown. */
    completedMs(): number | undefined;
  };
}

export interface ScrubberOptions {
  readonly nodeId: number | undefined;
  /** The partition whose stores are scrubbed; undefined for stores that belong to the whole broker. */
  readonly partitionId?: number;
  readonly registry: Registry;
  readonly runtime: Runtime;
  readonly logger: BrokerLogger;
}

interface Scrub {
  readonly store: ScrubbedStore;
  /** Why the last scrub failed. */
  failure?: string | undefined;
  /** When this process last completed a scrub, in epoch milliseconds. */
  completedMs?: number;
}

export class Scrubber {
  readonly #scrubs: readonly Scrub[];
  readonly #closed = new AbortController();

  constructor(
    stores: readonly ScrubbedStore[],
    private readonly options: ScrubberOptions,
  ) {
    this.#scrubs = stores.map((store) => ({ store }));
    this.#gauge('grevy_storage_damaged', '1 while a store has damage that is not repaired', ({ store }) =>
      store.isDamaged(),
    );
    this.#gauge(
      'grevy_storage_scrub_failed',
      '1 if the last scrub found damage or could not finish',
      ({ failure }) => failure !== undefined,
    );
    this.#gauge(
      'grevy_storage_scrub_completed_timestamp_seconds',
      'When a scrub last read a store to its end without finding damage; 0 if that is unknown',
      ({ store, completedMs }) => ((store.schedule ? store.schedule.completedMs() : completedMs) ?? 0) / 1000,
    );
    for (const scrub of this.#scrubs) void this.#run(scrub);
  }

  close(): void {
    this.#closed.abort();
  }

  async #run(scrub: Scrub): Promise<void> {
    const { nodeId, partitionId, runtime, logger } = this.options;
    const { signal } = this.#closed;
    const { name, schedule } = scrub.store;
    let delayMs = FIRST_SCRUB_MS[name] + staggerMs(SCRUB_PERIOD_MS, { nodeId, partitionId });
    for (;;) {
      await sleep(runtime, delayMs, signal);
      if (signal.aborted) return;
      delayMs = SCRUB_RETRY_MS;
      if (scrub.failure === undefined && schedule?.isDue() === false) continue;
      try {
        await scrub.store.verify(Housekeeping.of(runtime).pace('scrub', signal));
        const level = scrub.failure === undefined ? 'debug' : 'info';
        logger[level]({ partitionId }, `The scrub of the ${name} has found no damage`);
        scrub.failure = undefined;
        scrub.completedMs = runtime.now();
        if (schedule === undefined) delayMs = SCRUB_PERIOD_MS;
      } catch (error) {
        if (signal.aborted) return;
        const failure = messageOf(error);
        if (failure !== scrub.failure)
          logger.error({ partitionId }, `The scrub of the ${name} has failed: ${failure}`);
        scrub.failure = failure;
      }
    }
  }

  #gauge(name: string, help: string, read: (scrub: Scrub) => boolean | number): void {
    const { partitionId, registry } = this.options;
    const labels = partitionId === undefined ? {} : { partition: String(partitionId) };
    const gauge: Gauge<string> = new Gauge({
      name,
      help,
      labelNames: ['store', 'partition'],
      registers: [registry],
      collect: () => {
        for (const scrub of this.#scrubs)
          gauge.set({ store: scrub.store.name, ...labels }, Number(read(scrub)));
      },
    });
  }
}
