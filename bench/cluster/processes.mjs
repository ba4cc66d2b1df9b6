// Brokers and gateways of a cluster as processes of this machine, started as users start them.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { connect } from '@nats-io/transport-node';
import { freePort } from '../harness/free-port.mjs';
import { runGrevy, startServer } from '../harness/server.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { buildReleased } from '../side-by-side/released.mjs';

/** PRODUCT names a released commit that runs instead of this version. */
const { PRODUCT } = process.env;
const main = PRODUCT === undefined ? undefined : join(buildReleased(PRODUCT), 'packages/grevy/dist/main.js');

export class BenchCluster {
  brokers = [];
  gateways = [];

  constructor(ports, partitionsCount, env, args = []) {
    Object.assign(this, { ports, partitionsCount, env, args });
    this.directory = temporaryDirectory();
  }

  /** Resolves when every broker is ready. */
  static async start({ size, partitionsCount, env = {}, args }) {
    const ports = await Promise.all(Array.from({ length: size }, freePort));
    const cluster = new BenchCluster(ports, partitionsCount, env, args);
    await Promise.all(ports.map((_, nodeId) => cluster.startBroker(nodeId)));
    return cluster;
  }

  get #shared() {
    return { GREVY_CLUSTER_SECRET: 'a secret of the benchmark', ZEEBE_BROKER_NETWORK_HOST: '127.0.0.1' };
  }

  get #contactPoints() {
    return this.ports.map((port) => `127.0.0.1:${port}`).join(',');
  }

  dataOf(nodeId) {
    return join(this.directory, String(nodeId));
  }

  /** A broker that is to be added needs a `port`. */
  async startBroker(nodeId, port) {
    const args = ['start', '--data', this.dataOf(nodeId), ...this.args];
    this.brokers[nodeId] = await startServer({ args, main, env: this.#environmentOf(nodeId, port) });
  }

  /** Runs a command with the settings and the data of a broker. */
  run(nodeId, args) {
    return runGrevy([...args, '--data', this.dataOf(nodeId)], this.#environmentOf(nodeId), main);
  }

  #environmentOf(nodeId, port = this.ports[nodeId]) {
    const size = String(this.ports.length);
    return {
      ...this.#shared,
      ZEEBE_BROKER_CLUSTER_NODEID: String(nodeId),
      ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: size,
      ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: size,
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: String(this.partitionsCount),
      ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS: this.#contactPoints,
      ZEEBE_BROKER_NETWORK_INTERNALAPI_PORT: String(port),
      ...this.env,
    };
  }

  async startGateway() {
    const gateway = await startServer({
      args: ['gateway', '--contact-points', this.#contactPoints],
      main,
      env: { ...this.#shared, ZEEBE_GATEWAY_CLUSTER_PORT: await freePort() },
    });
    this.gateways.push(gateway);
    return gateway;
  }

  /** As when the process or, with its `nats-server`, the machine is lost. */
  async kill(nodeId, { withServer }) {
    if (withServer) process.kill(this.brokers[nodeId].pids[1], 'SIGKILL');
    await this.brokers[nodeId].stop('SIGKILL');
  }

  /** Connects to the `nats-server` of a broker. */
  connectToNats(nodeId) {
    const configuration = JSON.parse(readFileSync(join(this.dataOf(nodeId), 'nats', 'server.conf'), 'utf8'));
    const [{ user, password }] = configuration.accounts.GREVY.users;
    return connect({ servers: configuration.listen, user, pass: password });
  }

  /** Which broker's `nats-server` leads the log of each partition, and whether all copies are level. */
  async streams(nodeId) {
    const connection = await this.connectToNats(nodeId);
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

  async stop() {
    await Promise.all([...this.gateways, ...this.brokers].map((each) => each.stop()));
  }
}
