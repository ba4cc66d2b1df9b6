/**
 * Handles one broker's share of the changes to the cluster's configuration. The coordinator's code is loaded only when a change
 * is requested or has to be resumed.
 */
import { BoundedMap } from '@grevy/runtime';
import { type CompletedChange, isChanging, movedPartitions } from '@grevy/scaling';
import type { Coordinator } from '@grevy/scaling/changes';
import { MAX_REMEMBERED_CHANGES } from '../limits.js';
import { purgePartitions } from './purge-partitions.js';
import type { ScalingRequest, ScalingResponse } from './scaling-request.js';
import type { ScalingBroker } from './start-coordinator.js';

export class BrokerScaling {
  readonly #stopListening: () => void;
  readonly #endedChanges = new BoundedMap<number, CompletedChange>(MAX_REMEMBERED_CHANGES);
  #coordinator: Promise<Coordinator> | undefined;

  constructor(private readonly options: ScalingBroker) {
    this.#stopListening = options.broker.configuration.onChange(() => this.#onConfiguration());
    this.#onConfiguration();
  }

  /**
   * The cluster changes that this broker has seen end since it started. They are remembered because a client may still poll a
   * change after the next one has ended.
   */
  get endedChanges(): Iterable<CompletedChange> {
    return this.#endedChanges.values();
  }

  async respond(request: ScalingRequest): Promise<ScalingResponse> {
    const { broker } = this.options;
    if (request.operation === 'last-change') {
      return { changeId: broker.configuration.current.lastChange?.id ?? -1 };
    }
    const coordinator = await this.#load();
    switch (request.operation) {
      case 'status':
        return coordinator.status();
      case 'change':
        return coordinator.change(request.request, request.isDryRun);
      case 'cancel':
        return coordinator.cancel(request.changeId);
      case 'purge':
        return coordinator.purge(request.isDryRun ? undefined : () => purgePartitions(broker.bus));
    }
  }

  async close(): Promise<void> {
    this.#stopListening();
    (await this.#coordinator?.catch(() => undefined))?.close();
  }

  #onConfiguration(): void {
    const { broker, logger } = this.options;
    const { current } = broker.configuration;
    if (current.lastChange !== undefined) this.#endedChanges.set(current.lastChange.id, current.lastChange);
    if (!isChanging(current) && movedPartitions(current).length === 0) return;
    this.#load().catch((error: unknown) =>
      logger.error({ error }, 'The coordinator of changes could not be started'),
    );
  }

  #load(): Promise<Coordinator> {
    return (this.#coordinator ??= import('./start-coordinator.js').then(({ startCoordinator }) =>
      startCoordinator(this.options),
    ));
  }
}
