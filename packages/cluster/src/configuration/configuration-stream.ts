/** The stream that has the latest versions of a cluster's configuration, one in each message (ADR 163). */
import { decodeConfiguration, encodeConfiguration, type ClusterConfiguration } from '@grevy/scaling';
import { headers, type NatsConnection } from '@nats-io/transport-node';
import { channelPrefix } from '../cluster-channel.js';
import {
  hasTooFewServers,
  isObject,
  JetStreamError,
  readAnswer,
  requestJetStream,
  WRONG_LAST_SEQUENCE,
  type JsonObject,
} from '../jetstream/jetstream-api.js';
import { CONFIGURATION_VERSIONS_KEPT, REQUEST_TIMEOUT_MS } from '../limits.js';

/** The JetStream error codes (`err_code`) that this stream handles: https://docs.nats.io/reference/jetstream/errors */
const STREAM_NAME_IN_USE = 10058;
const OTHER_APPEND_IN_FLIGHT = 10164;

export interface StoredConfiguration {
  readonly configuration: ClusterConfiguration;
  readonly sequence: number;
}

/**
 * Returns the number of replicas for the stream that stores the cluster configuration. It is at most five: such a stream already
 * survives the loss of as many brokers as any partition can, so more replicas would not help.
 */
export function configurationReplicas(brokers: number): number {
  return brokers >= 5 ? 5 : Math.min(brokers, 3);
}

export class ConfigurationStream {
  readonly #name: string;
  readonly #subject: string;

  constructor(
    private readonly connection: NatsConnection,
    clusterName: string,
  ) {
    this.#name = `grevy_${clusterName}_config`;
    this.#subject = `${channelPrefix(clusterName)}config`;
  }

  /**
   * Reads the newest configuration from the stream's leader. Returns undefined if the stream is empty or does not exist.
   * @throws if the leader does not respond
   */
  async readFromLeader(): Promise<StoredConfiguration | undefined> {
    try {
      const { message } = await this.#request('MSG.GET', { last_by_subj: this.#subject });
      const { data, seq } = isObject(message) ? message : {};
      const text = Buffer.from(String(data), 'base64').toString();
      return { configuration: decodeConfiguration(text), sequence: Number(seq) };
    } catch (error) {
      if (error instanceof JetStreamError && error.status === 404) return undefined;
      throw error;
    }
  }

  /**
   * Reads the configuration from any replica, which needs no majority but may return an old version. Returns undefined if no
   * replica has a configuration.
   */
  async readFromAnyReplica(): Promise<ClusterConfiguration | undefined> {
    const request = JSON.stringify({ last_by_subj: this.#subject });
    return this.connection
      .request(`$JS.API.DIRECT.GET.${this.#name}`, request, { timeout: REQUEST_TIMEOUT_MS })
      .then((response) => decodeConfiguration(response.string()))
      .catch(() => undefined);
  }

  /**
   * Creates the stream unless it exists. The stream has no placement tag, so any voter may store it.
   * @param fewest the smallest acceptable number of replicas while servers are down
   * @throws when JetStream refuses or does not respond
   */
  async create(replicas: number, fewest = replicas): Promise<void> {
    try {
      await this.#request('CREATE', this.#definition(replicas));
    } catch (error) {
      const code = error instanceof JetStreamError ? error.code : undefined;
      if (hasTooFewServers(error) && replicas > fewest) await this.create(replicas - 1, fewest);
      else if (code !== STREAM_NAME_IN_USE) throw error;
    }
  }

  /**
   * Appends a version of the configuration, unless another writer was faster.
   * @param lastSequence the expected last sequence; 0 for an empty stream
   * @returns false if another message has been appended after `lastSequence`
   * @throws when the outcome is unknown
   */
  async append(configuration: ClusterConfiguration, lastSequence: number): Promise<boolean> {
    const expectation = headers();
    expectation.set('Nats-Expected-Last-Sequence', String(lastSequence));
    const options = { headers: expectation, timeout: REQUEST_TIMEOUT_MS };
    const { data } = await this.connection.request(
      this.#subject,
      encodeConfiguration(configuration),
      options,
    );
    try {
      readAnswer(data);
      return true;
    } catch (error) {
      const code = error instanceof JetStreamError ? error.code : undefined;
      if (code === WRONG_LAST_SEQUENCE || code === OTHER_APPEND_IN_FLIGHT) return false;
      throw error;
    }
  }

  /**
   * Makes one attempt to change the stream's number of replicas. NATS chooses the servers.
   * @returns the servers that store the stream; undefined while they are changing
   * @throws when JetStream refuses or does not respond
   */
  async resize(replicas: number): Promise<readonly string[] | undefined> {
    const { config, cluster } = await this.#request('INFO');
    if (!isObject(config) || !isObject(cluster)) return undefined;
    if (config['num_replicas'] !== replicas) {
      await this.#request('UPDATE', this.#definition(replicas));
      return undefined;
    }
    const { leader, replicas: followers, desired } = cluster;
    if (typeof leader !== 'string' || desired !== undefined) return undefined;
    return [
      leader,
      ...(Array.isArray(followers) ? followers : []).filter(isObject).map(({ name }) => String(name)),
    ];
  }

  #request(operation: string, body?: JsonObject): Promise<JsonObject> {
    return requestJetStream(this.connection, `STREAM.${operation}.${this.#name}`, body);
  }

  #definition(replicas: number): JsonObject {
    return {
      name: this.#name,
      subjects: [this.#subject],
      storage: 'file',
      num_replicas: replicas,
      retention: 'limits',
      discard: 'old',
      max_msgs: CONFIGURATION_VERSIONS_KEPT,
      allow_direct: true,
      deny_delete: true,
      deny_purge: true,
    };
  }
}
