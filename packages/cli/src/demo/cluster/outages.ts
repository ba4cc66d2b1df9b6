/** Kills the brokers of the cluster demo and brings them back: by keys on a terminal, and otherwise after a pause. */
import { messageOf } from '@grevy/protocol/message-of';
import { CLUSTER_DEMO } from '../../limits.js';
import type { DemoCluster } from './demo-cluster.js';
import type { DemoDisplay } from './demo-display.js';
import type { ServerProcess } from './server-process.js';

const CTRL_C = '\u0003';

export class Outages {
  readonly #servers: readonly ServerProcess[];

  constructor(
    private readonly cluster: DemoCluster,
    private readonly display: DemoDisplay,
    private readonly stopped: AbortSignal,
  ) {
    this.#servers = [...cluster.brokers, cluster.gateway];
    for (const server of this.#servers) {
      server.onExit = () => this.#exited(server);
      if (server.state === 'down') this.#exited(server);
    }
  }

  /** Reacts to keys until the demo is stopped. */
  readKeys(firstLeader: () => number | null | undefined): void {
    const { stdin } = process;
    stdin.setRawMode(true).setEncoding('utf8');
    stdin.on('data', (keys: string) => {
      // In raw mode, the terminal sends Ctrl-C as a key instead of a signal.
      if (keys.includes(CTRL_C)) process.kill(process.pid, 'SIGINT');
      else if (/^k$/i.test(keys)) this.#dispensable(firstLeader())?.kill();
      else if (/^m$/i.test(keys)) this.#loseMachine(firstLeader());
      else if (/^b$/i.test(keys)) this.#bringAllBack();
    });
    this.stopped.addEventListener('abort', () => stdin.setRawMode(false).pause());
  }

  #loseMachine(nodeId: number | null | undefined): void {
    const broker = this.#dispensable(nodeId);
    if (broker === undefined) return;
    this.display.notice(
      `Freezing ${broker.name} with its nats-server. NATS takes some seconds to elect leaders.`,
    );
    broker.loseMachine();
  }

  /** Returns a broker only while all servers are ready, because three replicas tolerate the loss of one. Otherwise it says why not. */
  #dispensable(nodeId: number | null | undefined): ServerProcess | undefined {
    const missing = this.#servers.find(({ state }) => state !== 'ready');
    const leader = this.cluster.brokers.find((broker) => broker.nodeId === nodeId);
    if (missing?.state === 'down') this.display.notice(`Press b first, to bring ${missing.name} back.`);
    else if (missing !== undefined) this.display.notice(`Wait until ${missing.name} is back.`);
    else if (leader === undefined) this.display.notice('Partition 1 has no leader at the moment.');
    else return leader;
    return undefined;
  }

  #bringAllBack(): void {
    const down = this.#servers.filter(({ state }) => state === 'down');
    if (down.length === 0) this.display.notice('No broker is down.');
    for (const server of down) void this.#bringBack(server);
  }

  #exited(server: ServerProcess): void {
    if (this.stopped.aborted) return;
    this.display.down(server);
    if (!this.display.isInteractive)
      setTimeout(() => void this.#bringBack(server), CLUSTER_DEMO.restartPauseMs).unref();
  }

  async #bringBack(server: ServerProcess): Promise<void> {
    try {
      if (this.display.isInteractive) this.display.notice(`Starting ${server.name}…`);
      await server.start(this.stopped);
      this.display.back(server);
    } catch (error) {
      if (!this.stopped.aborted) this.display.notice(messageOf(error));
      this.#exited(server);
    }
  }
}
