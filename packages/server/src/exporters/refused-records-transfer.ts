/**
 * Moves the refused records of a replica that has left this broker to a remaining broker, because this one may be removed next. A
 * line is deleted here only after the other broker has stored it, so a crash may duplicate it.
 */
import type { BrokerLogger } from '@grevy/broker';
import type { Runtime, Timer } from '@grevy/protocol';
import { electableBrokers, partitionOf, partitionsToOpen, type ConfigurationSource } from '@grevy/scaling';
import { REFUSED_RECORDS_TRANSFER_RETRY_MS } from '../limits.js';
import type { BrokerRefusedRecords } from './broker-refused-records.js';
import { sendStep, type FileId, type SendStep } from './refused-records-steps.js';

export interface RefusedRecordsTransferOptions {
  readonly brokerId: number;
  readonly configuration: ConfigurationSource;
  readonly own: Pick<BrokerRefusedRecords, 'list' | 'carryOut'>;
  readonly send: SendStep;
  readonly runtime: Runtime;
  readonly logger: BrokerLogger;
}

export class RefusedRecordsTransfer {
  readonly #stopListening: () => void;
  #running: Promise<void> = Promise.resolve();
  #retry: Timer | undefined;
  #isClosed = false;

  constructor(private readonly options: RefusedRecordsTransferOptions) {
    this.#stopListening = options.configuration.onChange(() => this.#check());
    this.#check();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#stopListening();
    this.#retry?.cancel();
    await this.#running;
  }

  /** Transfers all pending refused records, after any transfer that is already running. */
  #check(): void {
    const { runtime, logger } = this.options;
    this.#running = this.#running
      .then(() => this.#transferAll())
      .catch((error: unknown) => {
        logger.warn(
          { error },
          `Refused records could not be handed over to another broker, so keep this data directory; this is retried: ${String(error)}`,
        );
        if (!this.#isClosed)
          this.#retry = runtime.after(REFUSED_RECORDS_TRANSFER_RETRY_MS, () => this.#check());
      });
  }

  async #transferAll(): Promise<void> {
    const { brokerId, configuration, own, logger } = this.options;
    this.#retry?.cancel();
    for (const { partitionId, exporterId, records } of await own.list()) {
      const partition = partitionOf(configuration.current, partitionId);
      const [receiver] = partition === undefined ? [] : electableBrokers(partition);
      if (receiver === undefined || partitionsToOpen(configuration.current, brokerId).includes(partitionId))
        continue;
      const file = { brokerId, partitionId, exporterId };
      const hasMore = await this.#transferClaimed(file, receiver);
      if (hasMore) await this.#transferClaimed(file, receiver);
      logger.info(
        { partitionId, exporterId, records },
        `The records of partition ${partitionId} that exporter '${exporterId}' refused have moved to broker ${receiver}`,
      );
    }
  }

  /**
   * Claims the refused records of a file for a transfer, and sends them to the broker `receiver`.
   * @returns true if this call only finished an interrupted earlier transfer. The file may then still have newer records.
   */
  async #transferClaimed(file: FileId, receiver: number): Promise<boolean> {
    const { send, own, brokerId } = this.options;
    const here: SendStep = (_, step) => own.carryOut(step);
    const { claimId, isRest } = await sendStep(here, brokerId, { name: 'claim', file });
    let offset = 0;
    try {
      for (;;) {
        const { lines, offset: next } = await sendStep(here, brokerId, {
          name: 'read',
          file,
          claimId,
          offset,
        });
        if (lines.length === 0) return isRest;
        await sendStep(send, receiver, { name: 'adopt', file: { ...file, brokerId: receiver }, lines });
        offset = next;
      }
    } finally {
      await sendStep(here, brokerId, { name: 'release', file, claimId, offset });
    }
  }
}
