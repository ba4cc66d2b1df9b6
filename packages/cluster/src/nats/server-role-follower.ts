/** Gives the `nats-server` of a broker the name, the tags and the JetStream role that the configuration asks for (ADR 163). */
import { brokerOf, type ClusterConfiguration, type ConfigurationSource } from '@grevy/scaling';
import { untilAnswered, type WaitingOptions } from '../jetstream/until-answered.js';
import type { NatsServer } from './nats-server.js';
import { configuredRole, withPaddedRoutes, type ServerRole } from './server-configuration.js';
import type { SystemAccount } from './system-account.js';

export interface ServerRoleFollowerOptions {
  readonly nodeId: number;
  readonly configuration: ConfigurationSource;
  readonly server: Pick<NatsServer, 'role' | 'dataOwner' | 'admit' | 'dismiss' | 'retag'>;
  readonly system: Pick<SystemAccount, 'askOwnServer' | 'reloadOwnServer'>;
  readonly waiting: WaitingOptions;
}

export class ServerRoleFollower {
  #appliedVersion = 0;
  /** A description of the role that the server was last seen with; undefined during a change. */
  #applied: string | undefined;
  #following: Promise<void> = Promise.resolve();

  constructor(private readonly options: ServerRoleFollowerOptions) {}

  /** The newest configuration version that has been applied to the server; 0 before the server is admitted. */
  get appliedVersion(): number {
    return this.#appliedVersion;
  }

  /**
   * Starts to keep the role of the `nats-server` in line with the cluster configuration. Call it once, after its initial role is
   * decided.
   */
  async start(): Promise<void> {
    const { configuration, server } = this.options;
    this.#applied = describe(server.role);
    configuration.onChange(() => this.#follow());
    this.#follow();
    await this.#following;
  }

  #follow(): void {
    const { configuration, waiting } = this.options;
    const attempt = () => this.#apply(configuration.current);
    this.#following = this.#following
      .then(() => untilAnswered('nats-server to follow the configuration of the cluster', attempt, waiting))
      // The promise rejects only when the broker stops.
      .catch(() => undefined);
  }

  async #apply(configuration: ClusterConfiguration): Promise<void> {
    const wanted = configuredRole(configuration, this.options.nodeId);
    if (describe(wanted) !== this.#applied) {
      this.#applied = undefined;
      await this.#change(wanted, configuration);
      await this.#verify(wanted);
      this.#applied = describe(wanted);
    }
    this.#appliedVersion = configuration.version;
  }

  async #change(wanted: ServerRole | undefined, configuration: ClusterConfiguration): Promise<void> {
    const { server, system, nodeId } = this.options;
    if (wanted !== undefined && wanted.name === server.role?.name) {
      await server.retag(wanted.tags);
      await system.reloadOwnServer();
      return;
    }
    await server.dismiss();
    if (wanted === undefined) return;
    // The `nats-server` may take a new name only while this broker is joining the cluster. At any other time, another process
    // might already use the new name. That would go unnoticed, because duplicates are detected only when a broker starts.
    if (brokerOf(configuration, nodeId)?.state !== 'JOINING' && (await server.dataOwner()) !== wanted.name) {
      throw new Error(
        `this broker was removed, and another one was added with node id ${nodeId}. Stop this one`,
      );
    }
    await server.admit(withPaddedRoutes(wanted));
  }

  async #verify(wanted: ServerRole | undefined): Promise<void> {
    const { server_name: name, tags } = await this.options.system.askOwnServer('VARZ');
    if (wanted === undefined) return;
    const running = { name: String(name), tags: Array.isArray(tags) ? tags.map(String) : [] };
    if (describe(running) !== describe(wanted)) throw new Error(`it runs as ${describe(running)}`);
  }
}

function describe(role: Pick<ServerRole, 'name' | 'tags'> | undefined): string {
  return role === undefined
    ? 'without JetStream'
    : `${role.name} [${[...new Set(role.tags)].sort().join(', ')}]`;
}
