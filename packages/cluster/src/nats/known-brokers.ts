/**
 * Remembers the addresses of the other brokers. A restarted broker dials them along with its contact points, so that it finds the
 * cluster even if all of its contact points are down (ADR 163).
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically, type ConfigurationFile } from '@grevy/broker';
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import { brokerOf } from '@grevy/scaling';
import type { ClusterChannel } from '../cluster-channel.js';
import type { ClusterSettings } from '../cluster-settings.js';
import { isObject } from '../jetstream/jetstream-api.js';
import { decodeHeartbeat, type NodeHeartbeat } from '../roles/node-heartbeat.js';
import { contactPointsOf, hostAndPort } from './server-configuration.js';
import type { SystemAccount } from './system-account.js';

const FILE = 'known-brokers.json';

export class KnownBrokers {
  /** For each broker, the start of it whose address has been looked up. */
  readonly #members = new Map<number, string>();
  #writing = Promise.resolve();

  private constructor(
    private readonly settings: ClusterSettings,
    private readonly configuration: Pick<ConfigurationFile, 'current'>,
    /** The addresses, by node ID. */
    private readonly addresses: Record<string, unknown>,
  ) {}

  /**
   * Reads the addresses that an earlier start has stored. They are ignored if the contact points have changed since, because a
   * copy of the directory that was given other contact points must not find its original cluster.
   */
  static async read(
    settings: ClusterSettings,
    configuration: Pick<ConfigurationFile, 'current'>,
  ): Promise<KnownBrokers> {
    const stored = tryParseJson(await readFile(join(settings.directory, FILE), 'utf8').catch(() => ''));
    const isValid = isObject(stored) && stored['contactPoints'] === contactPointsOf(settings).join();
    return new KnownBrokers(
      settings,
      configuration,
      isValid && isObject(stored['addresses']) ? { ...stored['addresses'] } : {},
    );
  }

  /** The contact points, followed by the addresses of the other members unless there is a contact point for each broker. */
  get contactPoints(): readonly string[] {
    const points = contactPointsOf(this.settings);
    const { brokers } = this.configuration.current;
    if (points.length >= brokers.length) return points;
    const known = brokers
      .map(({ id }) => this.addresses[id])
      .filter((address) => typeof address === 'string');
    return [...new Set([...points, ...known])];
  }

  /** Stores the address of each broker whose heartbeat arrives, for as long as the connection lasts. */
  follow(channel: ClusterChannel, system: Pick<SystemAccount, 'askOwnServer'>): void {
    channel.subscribe('beat', ({ bytes }) => {
      const heartbeat = decodeHeartbeat(bytes);
      if (heartbeat === undefined || this.#members.get(heartbeat.nodeId) === heartbeat.member) return;
      this.#members.set(heartbeat.nodeId, heartbeat.member);
      // A failure, as on a full disk, is retried at the broker's next heartbeat.
      this.#writing = this.#writing
        .then(() => this.#store(heartbeat, system))
        .catch(() => void this.#members.delete(heartbeat.nodeId));
    });
  }

  /** Resolves when no write is running. */
  settled(): Promise<void> {
    return this.#writing;
  }

  async #store({ nodeId, route }: NodeHeartbeat, system: Pick<SystemAccount, 'askOwnServer'>): Promise<void> {
    if (route === undefined || nodeId === this.settings.nodeId) return;
    let address = route.advertised;
    if (address === undefined) {
      const { routes } = await system.askOwnServer('ROUTEZ');
      const name = brokerOf(this.configuration.current, nodeId)?.serverName;
      const found = (Array.isArray(routes) ? routes : [])
        .filter(isObject)
        .find((each) => each['remote_name'] === name);
      if (found === undefined) throw new Error(`Broker ${nodeId} is not connected as a member.`);
      address = hostAndPort(String(found['ip']), route.port);
    }
    this.addresses[nodeId] = address;
    const content = { contactPoints: contactPointsOf(this.settings).join(), addresses: this.addresses };
    await writeFileAtomically(join(this.settings.directory, FILE), `${JSON.stringify(content)}\n`);
  }
}
