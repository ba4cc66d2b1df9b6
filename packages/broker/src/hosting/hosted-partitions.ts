/**
 * Opens, closes and deletes the partitions of a broker as the cluster's configuration demands. No partition
 * waits for another (ADR 26).
 *
 * Invariants:
 *  1. At most one step is under way for a partition.
 *  2. After the start, a step that fails is logged and retried. It never stops the broker.
 */
import type { PartitionOperation } from '@grevy/management';
import type { Runtime } from '@grevy/protocol';
import { sleep } from '@grevy/runtime';
import { activePartitionsOf, partitionsToOpen, replicaOf, type ConfigurationSource } from '@grevy/scaling';
import type { BrokerLogger } from '../broker-logger.js';
import type { DataDirectory, PartitionDirectories } from '../data-directory/data-directory.js';
import { ReplicaOwnership } from '../data-directory/replica-ownership.js';
import type { ExporterSpec } from '../exporting/exporter-spec.js';
import { inheritedPositions } from '../exporting/missing-exporters.js';
import { positionStoreIn } from '../exporting/position-store.js';
import { PARTITION_RETRY_MS } from '../limits.js';
import type { PartitionPort } from '../partition/partition-port.js';
import type { PartitionSettings } from '../partition/partition-settings.js';
import type { PartitionCompanion, StartCompanion } from './partition-companion.js';
import type { PartitionOpener } from './partition-opener.js';
import { StandingOperations } from './standing-operations.js';

export interface HostedPartitionsOptions {
  readonly nodeId: number;
  readonly configuration: ConfigurationSource;
  /** The broker's data directory; undefined when everything is kept in memory. */
  readonly directory: DataDirectory | undefined;
  /** Whether the partitions are replicated, so that other brokers may take them over. */
  readonly isReplicated: boolean;
  /** The settings that all partitions share. */
  readonly settings: Omit<PartitionSettings, 'partitionId' | 'partitionCount' | 'directories'>;
  readonly opener: PartitionOpener;
  readonly runtime: Runtime;
  readonly logger: BrokerLogger;
  onOpened(partition: PartitionPort): void;
  onClosed(partitionId: number): void;
}

type Step = 'open' | 'close' | 'delete';

interface Work {
  readonly step: Step;
  /**
   * Aborts the opening, closing or deletion of the partition if the cluster configuration no longer requires it, or if the broker
   * closes.
   */
  readonly cancel: AbortController;
  readonly ended: Promise<void>;
}

const PARTICIPLES: Readonly<Record<Step, string>> = { open: 'opened', close: 'closed', delete: 'deleted' };

export class HostedPartitions {
  #open: readonly PartitionPort[] = [];
  /** The partitions with data on this broker, which may have to be deleted later. */
  readonly #stored = new Set<number>();
  readonly #work = new Map<number, Work>();
  readonly #failing = new Set<number>();
  readonly #standing = new StandingOperations();
  readonly #ownership: ReplicaOwnership | undefined;
  #companion: PartitionCompanion | undefined;
  #unsubscribe: (() => void) | undefined;
  #isClosed = false;

  constructor(private readonly options: HostedPartitionsOptions) {
    const { directory, isReplicated, nodeId } = options;
    this.#ownership = isReplicated && directory ? new ReplicaOwnership(directory, nodeId) : undefined;
  }

  /** The open partitions, in the order of their ids. */
  get all(): readonly PartitionPort[] {
    return this.#open;
  }

  /** The open partitions, without replicas that are joining or leaving. */
  get active(): readonly PartitionPort[] {
    return this.#open.filter(({ partitionId }) => this.#isActive(partitionId));
  }

  /** Whether a partition could not be opened, closed or deleted at the last attempt. */
  get hasFailures(): boolean {
    return this.#failing.size > 0;
  }

  /**
   * Opens this broker's active partitions. From then on, partitions are opened and closed as the cluster configuration changes.
   * @param beforeOpening called once all partitions are prepared, just before they are opened
   * @throws Error if a partition cannot be opened; no partition stays open then
   */
  async start(startCompanion: StartCompanion | undefined, beforeOpening: () => void): Promise<void> {
    const { configuration, nodeId, opener } = this.options;
    const first = new Map<number, PartitionDirectories | undefined>();
    for (const partitionId of activePartitionsOf(configuration.current, nodeId)) {
      first.set(partitionId, await this.#createDirectories(partitionId));
    }
    this.#companion = await startCompanion?.(first);
    const settings: PartitionSettings[] = [];
    for (const [partitionId, directories] of first)
      settings.push(await this.#prepare(partitionId, directories));
    beforeOpening();
    for (const partition of await opener.open(settings, this.#wanted.length)) this.#add(partition);
    for (const partitionId of first.keys()) await this.#ownership?.claim(partitionId, configuration.current);
    const [lowest] = first.values();
    if (lowest !== undefined) await this.#standing.restoreFrom(lowest.root);
    for (const partitionId of (await this.#ownership?.claimed()) ?? []) this.#stored.add(partitionId);
    this.#unsubscribe = configuration.onChange(() => this.#follow());
    this.#follow();
  }

  /** Applies an operation to every partition. A pause and a full disk also apply to partitions that open later. */
  async operateAll(operation: PartitionOperation): Promise<void> {
    this.#standing.remember(operation);
    await Promise.all(this.#open.map((partition) => partition.operate(operation)));
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#unsubscribe?.();
    const work = [...this.#work.values()];
    for (const { cancel } of work) cancel.abort();
    await Promise.all(work.map(({ ended }) => ended));
    await Promise.all(this.#open.map((partition) => partition.close()));
  }

  get #wanted(): readonly number[] {
    return partitionsToOpen(this.options.configuration.current, this.options.nodeId);
  }

  #isActive(partitionId: number): boolean {
    const { configuration, nodeId } = this.options;
    return replicaOf(configuration.current, partitionId, nodeId)?.state === 'ACTIVE';
  }

  #follow(): void {
    const open = this.#open.map(({ partitionId }) => partitionId);
    for (const partitionId of new Set([...this.#wanted, ...open, ...this.#stored, ...this.#work.keys()])) {
      this.#advance(partitionId);
    }
  }

  #nextStep(partitionId: number): Step | undefined {
    const { configuration, nodeId } = this.options;
    const isOpen = this.#open.some((partition) => partition.partitionId === partitionId);
    if (this.#wanted.includes(partitionId)) return isOpen ? undefined : 'open';
    if (isOpen) return 'close';
    const isListed = replicaOf(configuration.current, partitionId, nodeId) !== undefined;
    return !isListed && this.#stored.has(partitionId) ? 'delete' : undefined;
  }

  #advance(partitionId: number): void {
    if (this.#isClosed) return;
    const step = this.#nextStep(partitionId);
    const work = this.#work.get(partitionId);
    if (work !== undefined) {
      if (work.step !== step) work.cancel.abort();
      return;
    }
    if (step === undefined) {
      this.#failing.delete(partitionId);
      return;
    }
    const cancel = new AbortController();
    const ended = this.#attempt(step, partitionId, cancel.signal).then(() => {
      this.#work.delete(partitionId);
      this.#advance(partitionId);
    });
    this.#work.set(partitionId, { step, cancel, ended });
  }

  /** Runs one step for a partition. If the step fails, this logs the error and resolves when the retry is due. */
  async #attempt(step: Step, partitionId: number, cancelled: AbortSignal): Promise<void> {
    const { logger, runtime } = this.options;
    try {
      if (step === 'open') await this.#openOne(partitionId, cancelled);
      else if (step === 'close') await this.#closeOne(partitionId);
      else await this.#deleteOne(partitionId);
    } catch (error) {
      if (cancelled.aborted && step === 'open') return;
      this.#failing.add(partitionId);
      logger.error(
        { error, partitionId },
        `Partition ${partitionId} could not be ${PARTICIPLES[step]}; this is retried: ${String(error)}`,
      );
      await sleep(runtime, PARTITION_RETRY_MS, cancelled);
    }
  }

  async #openOne(partitionId: number, cancelled: AbortSignal): Promise<void> {
    const { configuration, opener, logger } = this.options;
    logger.info({ partitionId }, `Partition ${partitionId} is being opened`);
    const directories = await this.#createDirectories(partitionId);
    await this.#ownership?.claimUnlessForeign(partitionId, configuration.current);
    this.#stored.add(partitionId);
    let opened: readonly PartitionPort[];
    try {
      const settings = await this.#prepare(partitionId, directories);
      cancelled.throwIfAborted();
      opened = await opener.open([settings], this.#wanted.length, cancelled);
    } catch (error) {
      await this.#companion?.afterClose(partitionId);
      throw error;
    }
    for (const partition of opened) {
      const applied = this.#standing.applyTo(partition);
      this.#add(partition);
      await applied.catch((error: unknown) => {
        logger.error(
          { error, partitionId },
          `Partition ${partitionId} could not take over a pause of its broker`,
        );
      });
    }
  }

  async #closeOne(partitionId: number): Promise<void> {
    const partition = this.#open.find((each) => each.partitionId === partitionId);
    await this.#companion?.beforeClose(partitionId);
    try {
      await partition?.close();
    } finally {
      this.#open = this.#open.filter((each) => each !== partition);
      this.options.onClosed(partitionId);
      await this.#companion?.afterClose(partitionId);
    }
    this.options.logger.info({ partitionId }, `Partition ${partitionId} has left this broker`);
  }

  async #deleteOne(partitionId: number): Promise<void> {
    const { configuration, logger } = this.options;
    const ownership = this.#ownership;
    if (ownership !== undefined && (await ownership.isReleased(partitionId, configuration.current))) {
      await this.#companion?.delete(partitionId);
      await ownership.delete(partitionId);
      logger.info({ partitionId }, `The data of partition ${partitionId} has been deleted from this broker`);
    } else if (ownership !== undefined) {
      logger.warn(
        { partitionId },
        `The data directory has data of partition ${partitionId}, which this broker does not host. It is kept, because this cluster is not known to have moved it away`,
      );
    }
    this.#stored.delete(partitionId);
  }

  async #createDirectories(partitionId: number): Promise<PartitionDirectories | undefined> {
    const { directory, configuration, isReplicated } = this.options;
    const { partitions, routing } = configuration.current;
    if (partitions.length > routing.messagePartitionCount) await directory?.notePartitionsAdded();
    if (directory === undefined) return undefined;
    const directories = await directory.partition(partitionId);
    if (isReplicated || partitionId <= routing.messagePartitionCount) return directories;
    const [own, ofFirst] = [
      positionStoreIn(directories.root),
      positionStoreIn((await directory.partition(1)).root),
    ];
    if ((await own.load()).size === 0) await own.save(await inheritedPositions(ofFirst));
    return directories;
  }

  async #prepare(
    partitionId: number,
    directories: PartitionDirectories | undefined,
  ): Promise<PartitionSettings> {
    const { settings, configuration } = this.options;
    const isOwn = (exporter: ExporterSpec) => (exporter.partitionId ?? partitionId) === partitionId;
    const ofCompanion = (await this.#companion?.beforeOpen(partitionId, directories)) ?? [];
    return {
      ...settings,
      partitionId,
      partitionCount: configuration.current.routing.messagePartitionCount,
      directories,
      exporters: [...settings.exporters.filter(isOwn), ...ofCompanion],
    };
  }

  #add(partition: PartitionPort): void {
    this.#open = [...this.#open, partition].sort((one, other) => one.partitionId - other.partitionId);
    this.options.onOpened(partition);
    this.#companion?.afterOpen(partition);
  }
}
