/** The configuration of a cluster: stored in a stream, with the last known version in a file of each broker (ADR 163). */
import type { ConfigurationFile } from '@grevy/broker';
import {
  brokerOf,
  currentDimensions,
  hasChanged,
  hasSameDimensions,
  type ClusterConfiguration,
  type ConfigurationStore,
} from '@grevy/scaling';
import type { NatsConnection } from '@nats-io/transport-node';
import { readFromAnyReplica } from '../bootstrap-configuration.js';
import type { ClusterSettings } from '../cluster-settings.js';
import type { WaitingOptions } from '../jetstream/until-answered.js';
import { CONFIGURATION_CHECK_PERIOD_MS } from '../limits.js';
import { repeatUntilClosed } from '../nats/repeat-until-closed.js';
import { configurationReplicas, ConfigurationStream } from './configuration-stream.js';

export class ReplicatedConfiguration implements ConfigurationStore {
  readonly stream: ConfigurationStream;
  #isCatchingUp = false;

  constructor(
    private readonly known: ConfigurationFile,
    private readonly connection: NatsConnection,
    private readonly settings: ClusterSettings,
  ) {
    this.stream = new ConfigurationStream(connection, settings.clusterName);
  }

  get current(): ClusterConfiguration {
    return this.known.current;
  }

  onChange(listener: () => void): () => void {
    return this.known.onChange(listener);
  }

  async read(): Promise<ClusterConfiguration> {
    await this.refresh();
    return this.current;
  }

  async write(next: ClusterConfiguration): Promise<boolean> {
    const sequence = (await this.refresh()) ?? (await this.#storeFirst({ mayLackBrokers: true }));
    if (next.version !== this.current.version + 1) return false;
    const isStored = await this.stream.append(next, sequence);
    if (isStored) await this.known.follow(next);
    return isStored;
  }

  /**
   * Reads the stored cluster configuration from its NATS stream into `current`. It does not create the stream if that is missing.
   * @returns the stream's last sequence number; undefined if nothing is stored
   * @throws if the leader of the stream does not respond
   */
  async refresh(): Promise<number | undefined> {
    const stored = await this.stream.readFromLeader();
    if (stored !== undefined) await this.known.follow(stored.configuration);
    return stored?.sequence;
  }

  /**
   * Reads the configuration if another broker has announced a newer version. If the read fails, that broker's next heartbeat
   * triggers a retry.
   */
  heardOf(version: number): void {
    if (version <= this.current.version || this.#isCatchingUp) return;
    this.#isCatchingUp = true;
    this.refresh()
      .catch(() => this.#followAnyReplica())
      .catch(() => undefined)
      .finally(() => (this.#isCatchingUp = false));
  }

  /**
   * Rereads the stored configuration periodically. Heartbeats normally announce a new version, but the process that stored it may
   * exit before it sends one. This also stores the first version, once all brokers are running.
   */
  keepCurrent(waiting: WaitingOptions): void {
    repeatUntilClosed(CONFIGURATION_CHECK_PERIOD_MS, waiting, async () => {
      if ((await this.refresh()) === undefined && (await this.#isConfirmed()))
        await this.#storeFirst({ mayLackBrokers: false });
    });
  }

  async #followAnyReplica(): Promise<void> {
    const stored = await this.stream.readFromAnyReplica();
    if (stored !== undefined) await this.known.follow(stored);
  }

  /** Whether `current` is confirmed to be the cluster's configuration, and is not merely derived from this broker's settings. */
  async #isConfirmed(): Promise<boolean> {
    if (brokerOf(this.current, this.settings.nodeId) === undefined) return false;
    if (hasChanged(this.current)) return true;
    const createdWith = await readFromAnyReplica(this.connection, this.settings);
    return createdWith !== undefined && hasSameDimensions(createdWith, currentDimensions(this.current));
  }

  /**
   * Creates the configuration's stream, and stores the first version.
   * @param mayLackBrokers allows a stream with fewer replicas, for a change that removes brokers that are down. That change
   * resizes the stream afterwards.
   * @returns the last sequence of the stream
   */
  async #storeFirst({ mayLackBrokers }: { readonly mayLackBrokers: boolean }): Promise<number> {
    const { existingNats, replicationFactor } = this.settings;
    if (existingNats === undefined) {
      const replicas = configurationReplicas(this.current.brokers.length);
      await this.stream.create(replicas, mayLackBrokers ? Math.floor(replicas / 2) + 1 : replicas);
    } else await this.stream.create(existingNats.replicas ?? replicationFactor);
    // Several brokers may get here at once. Only the first append succeeds, and all brokers then read the result.
    await this.stream.append(this.current, 0);
    const first = await this.refresh();
    if (first === undefined) throw new Error('the configuration of the cluster has not been stored yet');
    return first;
  }
}
