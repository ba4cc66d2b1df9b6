// Brokers of one cluster on this machine, each `grevy start` in a process of its own, with Zeebe's settings.
import { existsSync, readdirSync } from 'node:fs';
import { appendFile, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { send } from '../rest/rest-calls.js';
import { ManagementCalls } from '../server/management-calls.js';
import { run, type Finished } from '../processes/run-program.js';
import { startServer, type RunningServer } from '../server/running-server.js';
import { freePorts } from '../network/free-port.js';
import { freezeProcess } from '../processes/frozen-process.js';
import type { SlowSyncs } from '../processes/slow-syncs.js';
import { readMissingReplicas, logExtent } from '../nats/log-extent.js';
import { NATS_SERVER } from '../nats/nats-program.js';
import { RelayedNetwork } from '../network/relayed-network.js';

export { freePorts, NATS_SERVER };

const READY_PAUSE_MS = 100;

export interface ClusterOptions {
  readonly size: number;
  readonly partitionsCount: number;
  /** Further brokers that the test may start later, with the same settings and the next node ids. */
  readonly spareBrokers?: number;
  /** Whom a broker knows when it starts: all by default, or only the first, as in many compose files. */
  readonly contactPoints?: 'all' | 'first';
  /** Of the contact points; 127.0.0.1 by default. */
  readonly contactHost?: string;
  /** Variables of every broker. */
  readonly env?: Readonly<Record<string, string>>;
  /** Those of one broker, besides. */
  readonly envOf?: (nodeId: number, directory: string) => Readonly<Record<string, string>>;
  /** By node id, the gRPC ports that stay the same across restarts. */
  readonly gatewayPorts?: readonly number[];
  /** Whether the links between brokers can be cut. */
  readonly isRelayed?: boolean;
  /** Lets a test slow down the disks of brokers. */
  readonly slowSyncs?: SlowSyncs | undefined;
  /** `main.js` of the version that the brokers begin with; restarted, they are of this one. */
  readonly firstEntry?: string | undefined;
}

export class RunningCluster {
  readonly #brokers: (RunningServer | undefined)[] = [];

  private constructor(
    readonly directory: string,
    readonly ports: readonly number[],
    private readonly options: ClusterOptions,
    /** At which the others reach a broker: its own ones, or those of relays. */
    private readonly publicPorts: readonly number[],
    private readonly relays: RelayedNetwork | undefined,
  ) {}

  /** Resolves when every broker is ready. */
  static async start(options: ClusterOptions): Promise<RunningCluster> {
    return (await RunningCluster.prepare(options)).#startAll();
  }

  /** The same with the data of a backup, which all of them restore at once. */
  static async restore(
    options: ClusterOptions,
    backupId: number,
    ...flags: string[]
  ): Promise<RunningCluster> {
    const cluster = await RunningCluster.prepare(options);
    const restoring = cluster.ports.map((_, nodeId) =>
      cluster.run(
        nodeId,
        ['restore', '--backup-id', String(backupId), ...flags],
        undefined,
        options.firstEntry,
      ),
    );
    for (const { exitCode, stderr } of await Promise.all(restoring)) {
      if (exitCode !== 0) throw new Error(`grevy restore ended with ${exitCode}: ${stderr}`);
    }
    return cluster.#startAll();
  }

  /** No broker runs yet. */
  static async prepare(options: ClusterOptions): Promise<RunningCluster> {
    const directory = await mkdtemp(join(tmpdir(), 'grevy-brokers-'));
    const { size, spareBrokers = 0, isRelayed = false } = options;
    const count = size + spareBrokers;
    const free = await freePorts(isRelayed ? 2 * count : count);
    const [ports, publicPorts] = [free.slice(0, count), free.slice(-count)];
    const relays = isRelayed ? await RelayedNetwork.start(ports, publicPorts) : undefined;
    return new RunningCluster(directory, ports, options, publicPorts, relays);
  }

  async #startAll(): Promise<this> {
    const { size, firstEntry } = this.options;
    await Promise.all(Array.from({ length: size }, (_, nodeId) => this.startBroker(nodeId, firstEntry)));
    return this;
  }

  /** A broker is ready before it has heard of the leaders of the other brokers, and until then refuses what needs them. */
  async whenLeadersAreKnownTo(nodeId: number): Promise<void> {
    for (;;) {
      const { brokers, partitionsCount } = (await send(this.broker(nodeId), 'GET', '/topology')).body;
      const replicas = brokers.flatMap(({ partitions }) => partitions);
      if (replicas.filter(({ role }) => role === 'leader').length === partitionsCount) return;
      await delay(READY_PAUSE_MS);
    }
  }

  /** Resolves when it is ready: from then on the cluster can do without another one. */
  async startBroker(nodeId: number, entry?: string): Promise<RunningServer> {
    const port = this.options.gatewayPorts?.[nodeId] ?? 0;
    const broker = await startServer(
      ['--data', this.#dataOf(nodeId), '--port', String(port)],
      this.#environmentOf(nodeId),
      'start',
      entry,
      this.options.slowSyncs?.nodeOf(nodeId),
    );
    this.#brokers[nodeId] = broker;
    const management = new ManagementCalls(broker.managementAddress);
    while ((await management.get('/ready')).status !== 204) await delay(READY_PAUSE_MS);
    return broker;
  }

  /** Runs a command of `grevy` with the settings and the data of a broker. */
  run(nodeId: number, args: readonly string[], stopped?: AbortSignal, entry?: string): Promise<Finished> {
    return run('grevy', [...args, '--data', this.#dataOf(nodeId)], {
      env: this.#environmentOf(nodeId),
      stopped,
      entry,
    });
  }

  /** Runs such a command, and kills it with its `nats-server` as soon as the condition is met. */
  async killWhen(nodeId: number, args: readonly string[], isDue: () => boolean): Promise<void> {
    const killed = new AbortController();
    const check = setInterval(() => isDue() && killed.abort('SIGKILL'), 5);
    const { exitCode, stderr } = await this.run(nodeId, args, killed.signal).finally(() =>
      clearInterval(check),
    );
    if (exitCode !== null)
      throw new Error(`The command ended with ${exitCode} before it was killed: ${stderr}`);
    await this.killServer(nodeId);
  }

  /** Whether a broker has files of a stream, such as `log_1`. */
  hasStream(nodeId: number, name: string): boolean {
    const root = join(this.#dataOf(nodeId), 'nats', 'jetstream');
    const accounts = existsSync(root) ? readdirSync(root) : [];
    return accounts.some((account) =>
      existsSync(join(root, account, 'streams', `grevy_zeebe-cluster_${name}`)),
    );
  }

  /** One more process with a node id, with data of its own name; whoever starts it stops it. */
  startBesides(name: string, nodeId: number, env: Readonly<Record<string, string>>): Promise<RunningServer> {
    return startServer(['--data', join(this.directory, name)], { ...this.#environmentOf(nodeId), ...env });
  }

  get contactPoints(): string {
    const { size, contactHost = '127.0.0.1' } = this.options;
    return this.publicPorts
      .slice(0, size)
      .map((port) => `${contactHost}:${port}`)
      .join(',');
  }

  /** Node ids of the brokers that run. */
  get running(): readonly number[] {
    return [...this.ports.keys()].filter((nodeId) => this.#brokers[nodeId] !== undefined);
  }

  get network(): RelayedNetwork {
    if (this.relays === undefined) throw new Error('The links of this cluster cannot be cut.');
    return this.relays;
  }

  get slowSyncs(): SlowSyncs {
    if (this.options.slowSyncs === undefined)
      throw new Error('The syncs of this cluster cannot be slowed down.');
    return this.options.slowSyncs;
  }

  broker(nodeId: number): RunningServer {
    const broker = this.#brokers[nodeId];
    if (broker === undefined) throw new Error(`Broker ${nodeId} does not run.`);
    return broker;
  }

  /** The output of a running broker, and that of its earlier processes. */
  async wholeOutput(nodeId: number): Promise<string> {
    const file = this.#outputFileOf(nodeId);
    return (existsSync(file) ? await readFile(file, 'utf8') : '') + this.broker(nodeId).output();
  }

  /** `kill -9` of the broker; with its `nats-server`, as when the machine is lost. */
  async kill(nodeId: number, { withServer }: { readonly withServer: boolean }): Promise<void> {
    await this.#end(nodeId, 'SIGKILL');
    if (withServer) await this.killServer(nodeId);
  }

  /** Freezes a broker and its `nats-server`. Their connections stay open and silent, as those of a lost machine do. */
  async freezeMachine(nodeId: number): Promise<void> {
    process.kill(await this.#serverPidOf(nodeId), 'SIGSTOP');
    await freezeProcess(this.broker(nodeId).process);
  }

  /** What the log of a partition holds, as the `nats-server` of a broker says. */
  logOf(nodeId: number, partitionId: number): ReturnType<typeof logExtent> {
    return logExtent(join(this.#dataOf(nodeId), 'nats'), streamOf(partitionId));
  }

  /** The copies of that log which are away or behind. */
  missingReplicasOf(nodeId: number, partitionId: number): ReturnType<typeof readMissingReplicas> {
    return readMissingReplicas(join(this.#dataOf(nodeId), 'nats'), streamOf(partitionId));
  }

  /** Stops its process for a time, as a machine that is too busy does. */
  async hang(nodeId: number, durationMs: number): Promise<void> {
    const { process: child } = this.broker(nodeId);
    await freezeProcess(child);
    await delay(durationMs);
    child.kill('SIGCONT');
  }

  /** Stops the processes of all other brokers while something is done; their `nats-server`s go on. */
  async whileOthersHang(nodeId: number, action: () => Promise<void>): Promise<void> {
    const others = this.running
      .filter((other) => other !== nodeId)
      .map((other) => this.broker(other).process);
    await Promise.all(others.map(freezeProcess));
    try {
      await action();
    } finally {
      for (const child of others) child.kill('SIGCONT');
    }
  }

  /** Removes everything that a broker which does not run has kept. */
  async wipe(nodeId: number): Promise<void> {
    await rm(this.#dataOf(nodeId), { recursive: true, force: true, maxRetries: 3 });
  }

  /** @returns its exit code */
  async stopBroker(nodeId: number): Promise<number | null> {
    return this.#end(nodeId, 'SIGTERM');
  }

  async #end(nodeId: number, signal: NodeJS.Signals): Promise<number | null> {
    const broker = this.broker(nodeId);
    this.#brokers[nodeId] = undefined;
    const exitCode = await broker.stop(signal);
    await appendFile(this.#outputFileOf(nodeId), broker.output());
    return exitCode;
  }

  /** @param keepsFiles whether data and logs stay where they are, for whoever looks for the cause of a failure */
  async destroy(keepsFiles = false): Promise<void> {
    await Promise.all(this.running.map((nodeId) => this.#end(nodeId, 'SIGKILL')));
    await Promise.all(this.ports.map((_, nodeId) => this.killServer(nodeId)));
    this.relays?.close();
    if (!keepsFiles) await rm(this.directory, { recursive: true, force: true, maxRetries: 3 });
  }

  #environmentOf(nodeId: number): Readonly<Record<string, string>> {
    const { size, partitionsCount, env, envOf, contactPoints = 'all' } = this.options;
    const [first = ''] = this.contactPoints.split(',');
    return {
      ...CLUSTER_ENVIRONMENT,
      ZEEBE_BROKER_CLUSTER_NODEID: String(nodeId),
      ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: String(size),
      ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: String(size),
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: String(partitionsCount),
      ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS: contactPoints === 'all' ? this.contactPoints : first,
      ZEEBE_BROKER_NETWORK_INTERNALAPI_PORT: String(this.ports[nodeId]),
      ...(this.relays === undefined
        ? {}
        : {
            ZEEBE_BROKER_NETWORK_INTERNALAPI_ADVERTISEDHOST: '127.0.0.1',
            ZEEBE_BROKER_NETWORK_INTERNALAPI_ADVERTISEDPORT: String(this.publicPorts[nodeId]),
          }),
      // Of several partitions, the first broker has them as usual, the next on one thread, the last on two.
      ...(nodeId === 0 ? {} : { GREVY_BROKER_PARTITIONTHREADS: String(nodeId) }),
      ...env,
      ...envOf?.(nodeId, this.directory),
    };
  }

  #outputFileOf(nodeId: number): string {
    return join(this.directory, `broker-${nodeId}.log`);
  }

  #dataOf(nodeId: number): string {
    return join(this.directory, String(nodeId));
  }

  async #serverPidOf(nodeId: number): Promise<number> {
    const pid = Number(await readFile(join(this.#dataOf(nodeId), 'nats', 'server.pid'), 'utf8'));
    if (pid > 0) return pid;
    throw new Error(`Broker ${nodeId} has no nats-server.`);
  }

  /** `kill -9` of the `nats-server` beside a broker. */
  async killServer(nodeId: number): Promise<void> {
    try {
      process.kill(await this.#serverPidOf(nodeId), 'SIGKILL');
    } catch {
      // It has ended already.
    }
  }
}

function streamOf(partitionId: number): string {
  return `grevy_zeebe-cluster_log_${partitionId}`;
}

/** What all processes of a test's cluster share. */
export const CLUSTER_ENVIRONMENT: Readonly<Record<string, string>> = {
  ZEEBE_BROKER_NETWORK_HOST: '127.0.0.1',
  GREVY_CLUSTER_SECRET: 'a secret of the tests',
  ...(NATS_SERVER === undefined ? {} : { GREVY_NATS_SERVER: NATS_SERVER }),
};
