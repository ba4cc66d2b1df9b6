/** Adds brokers to the voters of JetStream and removes them, and keeps the configuration's stream on the remaining brokers. */
import { createHash } from 'node:crypto';
import {
  DONE,
  waitingFor,
  type BrokerConfiguration,
  type ConfigurationSource,
  type Progress,
  type Voters,
} from '@grevy/scaling';
import { configurationReplicas, type ConfigurationStream } from '../configuration/configuration-stream.js';
import { JetStreamError, readAnswer } from '../jetstream/jetstream-api.js';
import type { SystemAccount } from '../nats/system-account.js';
import { metaGroupOf } from './stray-voters.js';

/** The JetStream error code for a server that is not a member: https://docs.nats.io/reference/jetstream/errors */
const SERVER_NOT_MEMBER = 10044;

/** Does nothing, because the servers of an external NATS do not belong to the brokers. */
export const NO_VOTERS: Voters = { add: () => Promise.resolve(DONE), remove: () => Promise.resolve(DONE) };

export class MetaVoters implements Voters {
  constructor(
    private readonly system: Pick<SystemAccount, 'askOwnServer' | 'askServer' | 'request'>,
    private readonly configuration: ConfigurationSource,
    private readonly stream: Pick<ConfigurationStream, 'resize'>,
  ) {}

  /**
   * Reports whether the broker's NATS server has caught up as a voter of JetStream. Nothing has to be added, because a server
   * becomes a voter by itself. JetStream's leader is asked, because only it knows the voter's progress.
   */
  async add({ id, serverName }: BrokerConfiguration): Promise<Progress> {
    const { leader } = metaGroupOf(await this.system.askOwnServer('VARZ'));
    if (leader === undefined) return waitingFor('JetStream to elect a leader');
    const { voters } = metaGroupOf(await this.system.askServer(leader, 'VARZ'));
    if (!voters.some(({ name, isCurrent }) => name === serverName && isCurrent)) {
      return waitingFor(`the nats-server of broker ${id} to catch up with JetStream`);
    }
    return this.#keepConfigurationOn(this.configuration.current.brokers);
  }

  /**
   * Removes the broker's server from the voters. JetStream moves that server's replica of the configuration to another voter if
   * one is free.
   */
  async remove({ id, serverName }: BrokerConfiguration): Promise<Progress> {
    try {
      const server = { peer: serverName, peer_id: raftIdOf(serverName) };
      readAnswer(await this.system.request('$JS.API.SERVER.REMOVE', server));
    } catch (error) {
      if (!(error instanceof JetStreamError && error.code === SERVER_NOT_MEMBER)) throw error;
    }
    return this.#keepConfigurationOn(this.configuration.current.brokers.filter((other) => other.id !== id));
  }

  async #keepConfigurationOn(brokers: readonly BrokerConfiguration[]): Promise<Progress> {
    const replicas = configurationReplicas(brokers.length);
    const servers = await this.stream.resize(replicas);
    const isPlaced =
      servers?.length === replicas &&
      servers.every(
        (name) => brokers.some(({ serverName }) => name === serverName) || isUnidentified(name, brokers),
      );
    return isPlaced ? DONE : waitingFor(`the configuration to be replicated on ${replicas} brokers`);
  }
}

/**
 * Whether a voter is listed under a placeholder that contains a broker's Raft ID, instead of under its name. A NATS server uses
 * such a placeholder for a broker that it has not seen since its own start.
 */
function isUnidentified(name: string, brokers: readonly BrokerConfiguration[]): boolean {
  return brokers.some(({ serverName }) => name.includes(raftIdOf(serverName)));
}

/**
 * Derives the Raft ID from a server name, as `nats-server` does. If the JetStream leader started after a broker went down, it
 * knows that broker only by this ID. A test checks the algorithm against the real server.
 */
export function raftIdOf(serverName: string): string {
  const digits = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
  const hash = createHash('sha256').update(serverName).digest();
  return Array.from(hash.subarray(0, 8), (byte) => digits.charAt(byte % digits.length)).join('');
}
