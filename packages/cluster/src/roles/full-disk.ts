/**
 * A broker whose disk has hardly room for the logs leads nothing and keeps no copies, until there is room again. A
 * `nats-server` that finds its disk full would keep none until it is restarted, and may leave files half written.
 */
import type { BrokerLogger } from '@grevy/broker';
import type { Runtime } from '@grevy/protocol';
import { BEAT_MS, STOP_PATIENCE_MS } from '../limits.js';
import type { Membership } from './membership.js';

export interface FullDiskOptions {
  readonly membership: Pick<Membership, 'standAside' | 'leadsAny'>;
  /** Whether its partitions have other replicas, which can lead them. */
  readonly hasOthers: boolean;
  /** Undefined where the copies are not on this disk. */
  readonly keepCopies: ((isKeeping: boolean) => Promise<void>) | undefined;
  readonly runtime: Runtime;
  readonly logger: BrokerLogger;
}

export class FullDisk {
  #changes: Promise<void> = Promise.resolve();

  constructor(private readonly options: FullDiskOptions) {}

  /** Changes happen one after the other. */
  roomIs(hasRoom: boolean): void {
    const { logger } = this.options;
    this.#changes = this.#changes
      .then(() => (hasRoom ? this.#takePart() : this.#standAside()))
      .catch((error: unknown) => logger.error({ error }, 'nats-server did not hear of the disk space'));
  }

  async #standAside(): Promise<void> {
    const { membership, hasOthers, keepCopies, runtime, logger } = this.options;
    if (hasOthers) {
      membership.standAside(true);
      // The others hear of it only as long as the server runs.
      for (let waitedMs = 0; membership.leadsAny && waitedMs < STOP_PATIENCE_MS; waitedMs += BEAT_MS) {
        await new Promise<void>((resolve) => runtime.after(BEAT_MS, resolve));
      }
    }
    if (keepCopies === undefined) return;
    await keepCopies(false);
    logger.error(
      {},
      'This broker stops replicating until its disk has free space: do not stop another broker',
    );
  }

  async #takePart(): Promise<void> {
    const { membership, keepCopies, logger } = this.options;
    await keepCopies?.(true);
    membership.standAside(false);
    if (keepCopies !== undefined) logger.info({}, 'This broker is replicating again');
  }
}
