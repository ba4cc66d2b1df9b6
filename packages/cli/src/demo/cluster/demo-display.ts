/** What the cluster demo prints: a live line on a terminal, and elsewhere a line of text or JSON for each event. */
import { CLUSTER_DEMO } from '../../limits.js';
import { formatLines } from '../../terminal/format-text.js';
import { ProgressLine } from '../../terminal/progress-line.js';
import { DEMO_HOST } from '../demo-server.js';
import type { DemoCluster } from './demo-cluster.js';
import { USUAL_PORTS } from './demo-ports.js';
import type { GatewayPorts } from './demo-settings.js';
import type { MeasuredLoad } from './measured-load.js';
import { EXAMPLE_JOB_TYPE } from './own-worker.js';
import type { ServerProcess } from './server-process.js';

/** The node ID of each partition's leader, or null while the gateway knows none. */
export type Leaders = readonly (number | null)[];

export function addressesOf({ port, restPort }: GatewayPorts): { address: string; restAddress: string } {
  return { address: `${DEMO_HOST}:${port}`, restAddress: `http://${DEMO_HOST}:${restPort}` };
}

export class DemoDisplay {
  /** Whether a person can press keys and watch the live line. */
  readonly isInteractive: boolean;
  readonly #line: ProgressLine;
  #reportedMs = -Infinity;

  constructor(private readonly isJson: boolean) {
    this.isInteractive = !isJson && process.stdin.isTTY && process.stdout.isTTY;
    this.#line = new ProgressLine(this.isInteractive, process.stdout);
  }

  starting<Result>(work: Promise<Result>): Promise<Result> {
    if (!this.isJson) process.stdout.write('Starting three brokers and a gateway…\n');
    return this.#line.during('Waiting for the leaders', work);
  }

  welcome(cluster: DemoCluster): void {
    const { directory } = cluster;
    const { address, restAddress } = addressesOf(cluster);
    const clusterPage = `${restAddress}/operate/cluster`;
    const servers = [...cluster.brokers, cluster.gateway].map(identityOf);
    const isUsual = cluster.port === USUAL_PORTS.port && cluster.restPort === USUAL_PORTS.restPort;
    const flags = isUsual ? '' : ` --address ${address} --rest-address ${restAddress}`;
    const killing = this.isInteractive
      ? 'Press k to kill the leader of partition 1, m to lose its whole machine,\nand b to bring it back.'
      : `Kill a broker with "kill -9 PID". It comes back after ${CLUSTER_DEMO.restartPauseMs / 1000} seconds.`;
    const text = `
The cluster is running: ${clusterPage}

  Gateway      ${address} (gRPC), ${restAddress} (REST)${isUsual ? '' : '\n               These are not the usual ports, so commands need the flags below.'}
  Process IDs  ${servers.map(({ name, pid }) => `${name} ${pid}`).join(', ')}
  Settings     ${directory}/*.yaml
  Records      ${directory}/records-*.jsonl
  Your models  npx grevy deploy${flags} FILE
  Your worker  npx grevy env${flags} -- COMMAND

The demo starts ${1000 / CLUSTER_DEMO.orderIntervalMs} instances a second and never retries a call. Its figures are
the leader of each partition, the completed and started instances, the failed
calls, the jobs that ran twice, and the longest pause of an instance.

It has deployed the process order, and starts that too once your worker asks
for ${EXAMPLE_JOB_TYPE} jobs. The last figure counts the jobs that your worker completes.

${killing}
Ctrl-C stops the demo and deletes its files.
`;
    this.#print(text, { event: 'ready', address, restAddress, clusterPage, directory, servers });
  }

  status(leaders: Leaders, figures: MeasuredLoad['figures'] & { readonly yourJobs: number }): void {
    const text =
      `Leaders ${leaders.map((nodeId) => nodeId ?? '-').join(' ')}  done ${figures.completed}/${figures.started}  failed ${figures.failedCalls}  ` +
      `twice ${figures.jobsRunTwice}  max pause ${(figures.longestPauseMs / 1000).toFixed(1)} s  yours ${figures.yourJobs}`;
    this.#line.show(text);
    if (this.isInteractive || performance.now() - this.#reportedMs < CLUSTER_DEMO.reportIntervalMs) return;
    this.#reportedMs = performance.now();
    this.#print(text, { event: 'status', leaders, ...figures });
  }

  worker(isConnected: boolean): void {
    const text = isConnected
      ? `Your worker asks for ${EXAMPLE_JOB_TYPE} jobs, so the demo starts instances of order.`
      : 'Your worker has stopped asking for jobs, so the demo starts no more instances of order.';
    this.#print(text, { event: 'worker', isConnected });
  }

  down(server: ServerProcess): void {
    const advice = this.isInteractive ? ' Press b to bring it back.' : '';
    this.#print(`${server.name} (process ${server.pid}) is down.${advice}`, {
      event: 'down',
      ...identityOf(server),
    });
  }

  back(server: ServerProcess): void {
    this.#print(`${server.name} is back as process ${server.pid}.`, { event: 'back', ...identityOf(server) });
  }

  notice(message: string): void {
    this.#print(message, { event: 'notice', message });
  }

  /** Moves below the live line, so that the last figures stay on the screen. */
  close(): void {
    if (this.isInteractive) process.stdout.write('\n');
  }

  #print(text: string, json: object): void {
    this.#line.interrupted(() =>
      process.stdout.write(formatLines(`${this.isJson ? JSON.stringify(json) : text}\n`)),
    );
  }
}

function identityOf({ name, nodeId, pid }: ServerProcess): Pick<ServerProcess, 'name' | 'nodeId' | 'pid'> {
  return { name, nodeId, pid };
}
