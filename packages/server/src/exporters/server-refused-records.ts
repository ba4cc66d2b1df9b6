/**
 * Manages the records that the targets of a server's exporters refuse: where they are stored, and who handles them once the
 * broker runs.
 */
import { randomUUID } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Broker, type BrokerLogger, type ExporterSpec, partitionRoot } from '@grevy/broker';
import type { BrokerRequests } from '@grevy/cluster';
import type { RefusedRecordsControl } from '@grevy/management';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { BrokerRefusedRecords } from './broker-refused-records.js';
import {
  brokersOfCluster,
  CoordinatedRefusedRecords,
  type RefusingBrokers,
} from './coordinated-refused-records.js';
import { RefusedRecordsTransfer } from './refused-records-transfer.js';

export class ServerRefusedRecords {
  /** Manages the records that exporter targets have refused on this broker. It is undefined until the broker has started. */
  own: BrokerRefusedRecords | undefined;
  /** The control of the refused records of all brokers, or undefined until this broker has started. */
  control: RefusedRecordsControl | undefined;
  readonly #directory: string;
  readonly #isTemporary: boolean;
  #exporterIds: readonly string[] = [];
  #transfer: RefusedRecordsTransfer | undefined;

  /**
   * Creates the server's handling of the records that exporters refuse.
   * @param dataDirectory if undefined, a temporary directory is created when the first record is refused
   */
  constructor(dataDirectory: string | undefined) {
    this.#isTemporary = dataDirectory === undefined;
    this.#directory = dataDirectory ?? join(tmpdir(), `grevy-refused-${randomUUID()}`);
  }

  /** Registers the exporters, and returns the specs with which the broker should start them. */
  register(exporters: readonly ExporterSpec[]): readonly ExporterSpec[] {
    this.#exporterIds = exporters.map(({ id }) => id);
    if (!this.#isTemporary) return exporters;
    return exporters.map((spec) => ({ ...spec, refusedRecordsDirectory: this.#directory }));
  }

  start(broker: Broker, requests: BrokerRequests | undefined, logger: BrokerLogger): BrokerRefusedRecords {
    const brokers: RefusingBrokers =
      requests === undefined
        ? { ids: () => [0], leaderOf: () => 0, send: (_, step) => own.carryOut(step) }
        : brokersOfCluster(requests);
    const brokerId = requests?.nodeId ?? 0;
    const own = new BrokerRefusedRecords({
      brokerId,
      partitions: () => broker.partitions,
      partitionIds: () => broker.configuration.current.partitions.map(({ id }) => id),
      exporterIds: this.#exporterIds,
      directoryOf: (partitionId) => partitionRoot(this.#directory, partitionId),
      send: brokers.send,
    });
    this.own = own;
    this.control = new CoordinatedRefusedRecords(brokers);
    if (requests !== undefined) {
      const { configuration } = broker;
      this.#transfer = new RefusedRecordsTransfer({
        brokerId,
        own,
        send: brokers.send,
        configuration,
        runtime: SYSTEM_RUNTIME,
        logger,
      });
    }
    return own;
  }

  /**
   * Shuts down after the partitions have been closed. A temporary directory is kept if it contains refused records, because the
   * server's log has pointed the operator to those files.
   */
  async close(): Promise<void> {
    await this.#transfer?.close();
    if (!this.#isTemporary || (await this.own?.list())?.length !== 0) return;
    await rm(this.#directory, { recursive: true, force: true });
  }
}
