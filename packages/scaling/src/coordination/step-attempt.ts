/**
 * One attempt to advance a step (spec 35 §3). The step's progress follows from the configuration alone, so any coordinator can
 * continue it. An attempt ends with a configuration to store, or with a reason to wait.
 */
import type {
  BrokerAdd,
  BrokerRemove,
  ChangeStep,
  PartitionBootstrap,
  PartitionForceReconfigure,
  PartitionJoin,
  PartitionLeave,
} from '../configuration/change-step.js';
import type { ClusterConfiguration, PartitionConfiguration } from '../configuration/cluster-configuration.js';
import {
  withBroker,
  withoutReplicas,
  withPartition,
  withPlacement,
  withReplica,
} from '../configuration/edits.js';
import { newPartition } from '../configuration/initial-configuration.js';
import { brokerOf, partitionOf, replicaOf } from '../configuration/queries.js';
import {
  applyStep,
  brokersAfterJoin,
  brokersWithout,
  isPlacedOn,
  lostBrokers,
  partitionOfStep,
} from '../planning/apply-step.js';
import { formatBrokers } from '../planning/messages.js';
import { brokersBehind, hasLeader, isCaughtUp, isUp, observedReplica } from './observations.js';
import type { ClusterActions, ObservedBroker, Progress } from './ports.js';

export type Outcome =
  | { readonly kind: 'waiting'; readonly waitingFor: string }
  /** The step continues once this configuration is stored. */
  | { readonly kind: 'edited'; readonly configuration: ClusterConfiguration };

/**
 * The outcome of one part of a step. Undefined means that there is nothing to wait for or to store, so the step continues or is
 * done.
 */
type Next = Outcome | undefined;

export class StepAttempt {
  readonly #observed: readonly ObservedBroker[];

  /**
   * Creates one attempt at a step of a configuration change.
   * @param isCurrent rereads the stored configuration, and returns whether it is unchanged and this broker is still the
   * coordinator
   */
  constructor(
    private readonly configuration: ClusterConfiguration,
    private readonly actions: ClusterActions,
    private readonly isCurrent: () => Promise<boolean>,
  ) {
    this.#observed = actions.observe();
  }

  /**
   * Makes one attempt at a step.
   * @returns undefined if the step's actions are done, so that only `applyStep` is left to do
   */
  async run(step: ChangeStep): Promise<Next> {
    const { partitions } = this.actions;
    switch (step.operation) {
      case 'BROKER_ADD':
        return this.#addBroker(step);
      case 'BROKER_REMOVE':
        return this.#removeBroker(step);
      case 'PARTITION_JOIN':
        return this.#join(step);
      case 'PARTITION_LEAVE':
        return this.#leave(step);
      case 'PARTITION_RECONFIGURE_PRIORITY':
        return undefined;
      case 'PARTITION_FORCE_RECONFIGURE':
        return this.#forceReconfigure(step);
      case 'START_PARTITION_SCALE_UP':
        return this.#act(() => partitions.announce(step.partitionCount));
      case 'PARTITION_BOOTSTRAP':
        return this.#bootstrap(step);
      case 'AWAIT_REDISTRIBUTION_COMPLETION':
        return this.#act(() => partitions.redistribute(step.partitionCount));
    }
  }

  /**
   * Finishes moving a partition's streams from the previous brokers to the current ones, and then removes the previous placement
   * from the configuration. Does nothing if no move is pending.
   */
  async finishMove(partition: PartitionConfiguration): Promise<Next> {
    if (partition.previousPlacement === undefined) return undefined;
    return (await this.place(partition)) ?? this.#edit({ ...partition, previousPlacement: undefined });
  }

  async place(partition: PartitionConfiguration): Promise<Next> {
    const { placement, previousPlacement } = partition;
    const behind = this.awaitVersion(placement.brokerIds);
    if (behind !== undefined) return behind;
    const next = await this.#act(() => this.actions.streams.place(partition, this.configuration));
    // NATS does not report that a move is stuck because one of its source servers is down, so the message adds that hint.
    const down = (previousPlacement?.brokerIds ?? []).filter(
      (id) => !isUp(this.#observed, id) && brokerOf(this.configuration, id)?.state === 'ACTIVE',
    );
    if (next?.kind !== 'waiting' || down.length === 0) return next;
    return waiting(`${next.waitingFor}. That may need ${returnOf(down)}`);
  }

  awaitVersion(brokerIds: readonly number[]): Next {
    const { version } = this.configuration;
    const behind = brokersBehind(this.#observed, brokerIds, version);
    const down = behind.filter((id) => !isUp(this.#observed, id));
    if (down.length > 0) return waiting(returnOf(down));
    if (behind.length === 0) return undefined;
    return waiting(`${formatBrokers(behind)} to apply version ${version} of the configuration`);
  }

  async #addBroker({ brokerId }: BrokerAdd): Promise<Next> {
    const broker = brokerOf(this.configuration, brokerId);
    if (broker === undefined) return edited(withBroker(this.configuration, brokerId, 'JOINING'));
    return this.awaitVersion([brokerId]) ?? this.#act(() => this.actions.voters.add(broker));
  }

  async #removeBroker({ brokerId, isForced }: BrokerRemove): Promise<Next> {
    const broker = brokerOf(this.configuration, brokerId);
    if (broker === undefined) return undefined;
    if (broker.state !== 'LEAVING') return edited(withBroker(this.configuration, brokerId, 'LEAVING'));
    return (
      this.awaitVersion(isForced ? [] : [brokerId]) ??
      this.#act(() => this.actions.voters.remove(broker, isForced === true))
    );
  }

  async #join(step: PartitionJoin): Promise<Next> {
    const { brokerId, partitionId, priority } = step;
    const partition = partitionOfStep(this.configuration, step);
    if (replicaOf(this.configuration, partitionId, brokerId) === undefined) {
      return (
        (await this.#finishEarlierMove(partition)) ??
        this.#edit(withReplica(partition, { brokerId, state: 'JOINING', priority }))
      );
    }
    // Every attempt checks again that the new replica has caught up, even after the streams have begun to move. The replica may
    // have restarted in the meantime, and it is about to become eligible as leader.
    return (
      this.#awaitCaughtUp(partitionId, [brokerId]) ??
      this.#moveTo(partition, brokersAfterJoin(partition, step))
    );
  }

  async #leave(step: PartitionLeave): Promise<Next> {
    const { brokerId, partitionId } = step;
    const partition = partitionOfStep(this.configuration, step);
    const replica = replicaOf(this.configuration, partitionId, brokerId);
    const staying = brokersWithout(partition, brokerId);
    // Wait until a replica that stays has caught up. Until then, the leaving replica may be the only one with the complete
    // history.
    const unready = this.#awaitCaughtUp(partitionId, staying);
    if (unready !== undefined) return unready;
    if (replica?.state === 'ACTIVE') {
      return (
        (await this.#moveTo(partition, staying)) ??
        this.#edit(
          withReplica({ ...partition, previousPlacement: undefined }, { ...replica, state: 'LEAVING' }),
        )
      );
    }
    if (observedReplica(this.#observed, partitionId, brokerId) === undefined) return undefined;
    return waiting(`broker ${brokerId} to close its replica of partition ${partitionId}`);
  }

  async #forceReconfigure(step: PartitionForceReconfigure): Promise<Next> {
    const { configuration, actions } = this;
    const partition = partitionOfStep(configuration, step);
    const lost = lostBrokers(partition, step.brokers);
    if (lost.length > 0) {
      // The lost brokers are marked as LEAVING, so that they do not vote again if they come back.
      const marked = lost.reduce((each, id) => withBroker(each, id, 'LEAVING'), configuration);
      const reduced = withPlacement(withoutReplicas(partition, lost), step.brokers, configuration);
      return edited(withPartition(marked, reduced));
    }
    for (const broker of configuration.brokers.filter(({ state }) => state === 'LEAVING')) {
      const next = await this.#act(() => actions.voters.remove(broker, true));
      if (next !== undefined) return next;
    }
    return this.place(partition);
  }

  async #bootstrap(step: PartitionBootstrap): Promise<Next> {
    const { partitionId, brokers } = step;
    const partition = partitionOf(this.configuration, partitionId);
    const created = newPartition(partitionId, brokers, 'BOOTSTRAPPING');
    if (partition === undefined) return this.#edit(created);
    if (partition.state === 'ACTIVE') {
      return hasLeader(this.#observed, partitionId)
        ? undefined
        : waiting(`a leader of partition ${partitionId}`);
    }
    // The partition may already be placed on other brokers than planned. That happens if this change has replaced an earlier one,
    // which began to create the partition on a broker that is now lost.
    if (!isPlacedOn(partition, brokers)) {
      return this.#edit(
        withPlacement({ ...partition, replicas: created.replicas }, brokers, this.configuration),
      );
    }
    return (
      this.awaitVersion(brokers) ??
      (await this.finishMove(partition)) ??
      edited(applyStep(this.configuration, step))
    );
  }

  /**
   * Moves a partition's streams. A move begins only while all target brokers are up, because NATS drops the source replica even
   * if the target is down.
   */
  async #moveTo(partition: PartitionConfiguration, brokerIds: readonly number[]): Promise<Next> {
    if (isPlacedOn(partition, brokerIds)) {
      return partition.previousPlacement === undefined ? undefined : this.place(partition);
    }
    return (
      (await this.#finishEarlierMove(partition)) ??
      this.awaitVersion(brokerIds) ??
      this.#edit(withPlacement(partition, brokerIds, this.configuration))
    );
  }

  /**
   * Finishes a move of the partition's streams that an earlier step began. With an external NATS, this does nothing: such a NATS
   * may have too few servers to complete the move, and its streams are not tied to particular brokers.
   */
  async #finishEarlierMove(partition: PartitionConfiguration): Promise<Next> {
    return this.actions.streams.isExternal === true ? undefined : this.finishMove(partition);
  }

  /** Waits until at least one of the brokers has caught up with the partition. */
  #awaitCaughtUp(partitionId: number, brokerIds: readonly number[]): Next {
    if (brokerIds.some((id) => isCaughtUp(this.#observed, partitionId, id))) return undefined;
    const up = brokerIds.filter((id) => isUp(this.#observed, id));
    if (up.length === 0) return waiting(returnOf(brokerIds));
    return waiting(`${formatBrokers(up)} to catch up with partition ${partitionId}`);
  }

  /**
   * Runs an action after checking that this broker is still the coordinator. Compare-and-set keeps a deposed coordinator from
   * writing the configuration, but only this check keeps it from acting on the cluster.
   */
  async #act(action: () => Promise<Progress>): Promise<Next> {
    if (!(await this.isCurrent())) return waiting('the newest version of the configuration');
    const progress = await action();
    return progress.isDone ? undefined : waiting(progress.waitingFor);
  }

  #edit(partition: PartitionConfiguration): Outcome {
    return edited(withPartition(this.configuration, partition));
  }
}

function returnOf(brokerIds: readonly number[]): string {
  const sorted = [...brokerIds].sort((one, other) => one - other);
  return `${formatBrokers(sorted)} to come back. Start every broker that is down, or remove those that are lost with force`;
}

export function waiting(waitingFor: string): Outcome {
  return { kind: 'waiting', waitingFor };
}

export function edited(configuration: ClusterConfiguration): Outcome {
  return { kind: 'edited', configuration };
}
