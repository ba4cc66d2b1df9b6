/**
 * A broker whose disk is almost too full for the logs stops leading and replicating until space is free again. A `nats-server`
 * that finds its disk full would stop replicating until it is restarted, and may leave partially written files.
 */
import type { BrokerLogger } from '@grevy/broker';
import type { Runtime } from '@grevy/protocol';
import { HEARTBEAT_MS, REPLICA_STOP_TIMEOUT_MS } from '../limits.js';
import type { Membership } from './membership.js';

export interface FullDiskOptions {
  readonly membership: Pick<Membership, 'setIneligible' | 'leadsAny'>;
  /** Whether the broker's partitions have other replicas that can lead them. */
  readonly hasOthers: () => boolean;
  /** Starts or stops replication on this machine. Undefined if the replicas are not on this machine's disk. */
  readonly keepReplicas: ((isKeeping: boolean) => Promise<void>) | undefined;
  readonly runtime: Runtime;
  readonly logger: BrokerLogger;
}

export class FullDisk {
  #changes: Promise<void> = Promise.resolve();

  constructor(private readonly options: FullDiskOptions) {}

  /** Reports whether the disk has space for the logs. Changes are applied one after the other. */
  setCapacity(hasCapacity: boolean): void {
    const { logger } = this.options;
    this.#changes = this.#changes
      .then(() => (hasCapacity ? this.#takePart() : this.#becomeIneligible()))
      .catch((error: unknown) =>
        logger.error({ error }, 'nats-server could not be notified of the free disk space'),
      );
  }

  async #becomeIneligible(): Promise<void> {
    const { membership, hasOthers, keepReplicas, runtime, logger } = this.options;
    if (hasOthers()) {
      membership.setIneligible(true);
      // Wait until this broker's leaders have stepped down before replication stops. The other brokers can learn of the step-down
      // only while the local `nats-server` still runs.
      for (
        let waitedMs = 0;
        membership.leadsAny && waitedMs < REPLICA_STOP_TIMEOUT_MS;
        waitedMs += HEARTBEAT_MS
      ) {
        await new Promise<void>((resolve) => runtime.after(HEARTBEAT_MS, resolve));
      }
    }
    if (keepReplicas === undefined) return;
    await keepReplicas(false);
    logger.error(
      {},
      'This broker stops replicating until its disk has free space: do not stop another broker',
    );
  }

  async #takePart(): Promise<void> {
    const { membership, keepReplicas, logger } = this.options;
    await keepReplicas?.(true);
    membership.setIneligible(false);
    if (keepReplicas !== undefined) logger.info({}, 'This broker is replicating again');
  }
}
