/**
 * Runs a purge, which deletes all data, from a server or a standalone gateway. The cluster's coordinator purges the partitions,
 * and then this process deletes the data outside the logs, such as documents (ADR 154).
 */
import type { GatewayServices } from '@grevy/gateway';
import type { ManagedPurge, PurgeOutcome } from '@grevy/management';
import type { ClusterTopology } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { ReadModel } from '@grevy/read-model';
import { removeAllDocuments, type DocumentStores, type PartitionState } from '@grevy/rest';
import { isRefusal, refusal } from '@grevy/scaling';
import type { ConfiguredBroker } from './configuration/broker-options.js';
import { PURGE_TIMEOUT_MS } from './limits.js';
import type { ScalingClient } from './scaling/scaling-client.js';

export interface ServerPurgeOptions {
  readonly settings: ConfiguredBroker | undefined;
  readonly gateway: Pick<GatewayServices, 'bus' | 'identity' | 'logger'>;
  readonly scaling: ScalingClient;
  readonly readModel: ReadModel | undefined;
  readonly documents: DocumentStores | undefined;
  /** Queries the leaders for their log positions. */
  ledPartitions(): Promise<readonly PartitionState[]>;
}

const FORBIDDEN = refusal(
  'forbidden',
  'A purge deletes all data, so only a server for tests allows it: one with the setting zeebe.clock.controlled or grevy.data.allowPurge.',
);

export class ServerPurge implements ManagedPurge {
  readonly #isAllowed: boolean;
  #lastCompletedId = -1;
  #isRunning = false;

  constructor(private readonly options: ServerPurgeOptions) {
    const { settings } = options;
    this.#isAllowed =
      settings?.isClockAdjustable === true || settings?.partitions?.engine?.allowsPurge === true;
  }

  topology(): ClusterTopology | undefined {
    return this.options.gateway.bus.topology();
  }

  /** Returns the ID of the last completed change or purge for the topology, or -1 if there was none. */
  async lastCompletedChangeId(): Promise<number> {
    const changeId = await this.options.scaling.lastChangeId();
    // While this server runs a purge, the previous ID is returned. The partitions may already report the new ID, but the purge is
    // complete only after the documents and the history are deleted too.
    if (!this.#isRunning) this.#completed(changeId);
    return this.#lastCompletedId;
  }

  async purge(isDryRun: boolean): Promise<PurgeOutcome> {
    const { scaling } = this.options;
    if (!this.#isAllowed) return FORBIDDEN;
    if (this.#isRunning) return refusal('conflict', 'Another purge is still running.');
    if (isDryRun) return scaling.purge(true);
    this.#isRunning = true;
    try {
      const outcome = await scaling.purge(false);
      return isRefusal(outcome) ? outcome : await this.#followPurge(outcome.changeId);
    } finally {
      this.#isRunning = false;
    }
  }

  async #followPurge(changeId: number): Promise<PurgeOutcome> {
    const { gateway, documents } = this.options;
    try {
      await Promise.all([
        documents && removeAllDocuments(documents),
        gateway.identity.refresh(),
        this.#historyRemoved(),
      ]);
    } catch (error) {
      const cause = messageOf(error);
      return refusal(
        'unavailable',
        `The partitions are purged, but the rest is not. Repeat the purge. ${cause}`,
      );
    }
    this.#completed(changeId);
    gateway.logger.info({ changeId }, 'All data was purged');
    return { changeId };
  }

  async #historyRemoved(): Promise<void> {
    const { readModel } = this.options;
    if (readModel === undefined) return;
    const partitions = await this.options.ledPartitions();
    if (partitions.length < (this.topology()?.partitionsCount ?? 1))
      throw new Error('A partition has no leader.');
    const reached = await Promise.all(
      partitions.map(({ partitionId, position }) =>
        readModel.reached(partitionId, position, PURGE_TIMEOUT_MS),
      ),
    );
    if (reached.includes(false)) throw new Error('The read model is behind. Is exporting paused?');
  }

  #completed(changeId: number): void {
    this.#lastCompletedId = Math.max(changeId, this.#lastCompletedId);
  }
}
