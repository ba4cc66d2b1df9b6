// Brokers and gateways of a cluster as processes of this machine, started as users start them, and what they cost.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { connect as connectToNats } from '@nats-io/transport-node';

const THIS_VERSION = fileURLToPath(new URL('../../', import.meta.url));
/** Of Linux, in which `/proc` counts processor time. */
const TICKS_PER_SECOND = 100;

export const pause = (durationMs) => new Promise((resolve) => setTimeout(resolve, durationMs));

async function freePort() {
  const server = createServer();
  // Below the ports of outgoing connections, which could take it before the process starts.
  server.listen(20_000 + Math.floor(Math.random() * 10_000), '127.0.0.1');
  try {
    await once(server, 'listening');
    return server.address().port;
  } catch {
    return freePort();
  } finally {
    server.close();
  }
}

/** Of partitions, in each broker; as usual by default. */
const { THREADS } = process.env;

async function startProgram(version, args, env) {
  const free = ['--host', '127.0.0.1', '--port', '0', '--management-port', '0', '--rest-port', '0'];
  const child = spawn(process.execPath, [join(version, 'packages/grevy/dist/main.js'), ...args, ...free], {
    env: {
      PATH: process.env.PATH,
      HOME: tmpdir(),
      GREVY_NATS_SERVER: process.env.GREVY_NATS_SERVER ?? '',
      ...(THREADS === undefined ? {} : { GREVY_BROKER_PARTITIONTHREADS: THREADS }),
      ...env,
    },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const ended = once(child, 'exit');
  let output = '';
  const address = await new Promise((resolve, reject) => {
    const read = (text) => {
      output += text;
      const found = /Gateway \(gRPC\): (\S+:\d+)/.exec(output)?.[1];
      if (/(Broker|Gateway) is ready!/.test(output) && found !== undefined) resolve(found);
    };
    for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', read);
    void ended.then(([code]) => reject(new Error(`A process ended with ${code}:\n${output}`)));
  });
  return {
    pid: child.pid,
    output: () => output,
    address,
    async stop(signal = 'SIGTERM') {
      child.kill(signal);
      await ended;
    },
  };
}

export class BenchCluster {
  brokers = [];
  gateways = [];

  constructor(ports, partitionsCount, env, version) {
    Object.assign(this, { ports, partitionsCount, env, version });
    this.directory = mkdtempSync(join(tmpdir(), 'grevy-bench-cluster-'));
  }

  /** Resolves when every broker is ready. `version` is the folder of a built clone. */
  static async start({ size, partitionsCount, env = {}, version = THIS_VERSION }) {
    const ports = [];
    while (ports.length < size) {
      const port = await freePort();
      if (!ports.includes(port)) ports.push(port);
    }
    const cluster = new BenchCluster(ports, partitionsCount, env, version);
    await Promise.all(ports.map((_, nodeId) => cluster.startBroker(nodeId)));
    return cluster;
  }

  get #shared() {
    return { GREVY_CLUSTER_SECRET: 'a secret of the benchmark', ZEEBE_BROKER_NETWORK_HOST: '127.0.0.1' };
  }

  get #contactPoints() {
    return this.ports.map((port) => `127.0.0.1:${port}`).join(',');
  }

  async startBroker(nodeId) {
    const size = String(this.ports.length);
    const args = ['start', '--data', join(this.directory, String(nodeId))];
    this.brokers[nodeId] = await startProgram(this.version, args, {
      ...this.#shared,
      ZEEBE_BROKER_CLUSTER_NODEID: String(nodeId),
      ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: size,
      ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: size,
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: String(this.partitionsCount),
      ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS: this.#contactPoints,
      ZEEBE_BROKER_NETWORK_INTERNALAPI_PORT: String(this.ports[nodeId]),
      ...this.env,
    });
  }

  async startGateway() {
    const gateway = await startProgram(this.version, ['gateway', '--contact-points', this.#contactPoints], {
      ...this.#shared,
      ZEEBE_GATEWAY_CLUSTER_PORT: String(await freePort()),
    });
    this.gateways.push(gateway);
    return gateway;
  }

  /** Of the `nats-server` beside a broker; undefined when there is none. */
  natsPid(nodeId) {
    try {
      return Number(readFileSync(join(this.directory, String(nodeId), 'nats', 'server.pid'), 'utf8'));
    } catch {
      return undefined;
    }
  }

  /** As when the process or, with its `nats-server`, the machine is lost. */
  async kill(nodeId, { withServer }) {
    if (withServer) process.kill(this.natsPid(nodeId), 'SIGKILL');
    await this.brokers[nodeId].stop('SIGKILL');
  }

  /** Which broker's `nats-server` leads the log of each partition, and whether all copies are level. */
  async streams(nodeId) {
    const configuration = JSON.parse(
      readFileSync(join(this.directory, String(nodeId), 'nats', 'server.conf'), 'utf8'),
    );
    const [{ user, password }] = configuration.accounts.GREVY.users;
    const connection = await connectToNats({ servers: configuration.listen, user, pass: password });
    try {
      const leaders = new Map();
      let areLevel = true;
      for (let partitionId = 1; partitionId <= this.partitionsCount; partitionId += 1) {
        const subject = `$JS.API.STREAM.INFO.grevy_zeebe-cluster_log_${partitionId}`;
        const { cluster } = (await connection.request(subject, '', { timeout: 5_000 })).json();
        leaders.set(partitionId, Number(cluster?.leader?.replace('broker-', '')));
        areLevel &&= cluster?.replicas?.every(({ current }) => current) === true;
      }
      return { leaders, areLevel };
    } finally {
      await connection.close();
    }
  }

  /** Resolves when the loss of any broker leaves two whole copies of everything. */
  async whenWhole() {
    for (;;) {
      const streams = await this.streams(0).catch(() => undefined);
      if (streams?.areLevel) return;
      await pause(100);
    }
  }

  /** Processor time in ms and resident memory in MB, of the brokers and of their `nats-server`s. */
  usage() {
    const nodeIds = [...this.ports.keys()];
    return {
      brokers: nodeIds.map((nodeId) => usageOf(this.brokers[nodeId].pid)),
      nats: nodeIds.map((nodeId) => usageOf(this.natsPid(nodeId))),
    };
  }

  async destroy() {
    await Promise.all([...this.gateways, ...this.brokers].map((each) => each.stop()));
    rmSync(this.directory, { recursive: true, force: true });
  }
}

function usageOf(pid) {
  if (pid === undefined) return { cpuMs: 0, rssMb: 0 };
  // The name of the program, in parentheses, may hold blanks.
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/^.*\) /, '')
    .split(' ');
  const status = readFileSync(`/proc/${pid}/status`, 'utf8');
  return {
    cpuMs: ((Number(fields[11]) + Number(fields[12])) * 1_000) / TICKS_PER_SECOND,
    rssMb: Number(/VmRSS:\s+(\d+)/.exec(status)?.[1]) / 1_024,
  };
}
