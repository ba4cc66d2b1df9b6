// The products of the side-by-side benchmark as they are installed: with history, and with every commit synced to disk.
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { freePort } from '../harness/free-port.mjs';
import { SERVER_FLAGS } from '../harness/settings.mjs';
import { installed } from './installed.mjs';
import { canEnterNamespace, isInNamespace } from './loopback-only.mjs';
import { nodeCommand, PROFILE } from './profile.mjs';
import { buildReleased, LATEST_RELEASE } from './released.mjs';
import { RunningServer } from './running-server.mjs';

export const NANO_BPM = 'nano-bpm';
const NANO_BPM_PROGRAM = 'node_modules/@nanobpm/c8ctl-plugin-nano-linux-x64/nanobpm-gateway-rest-server';
/** A cluster of Nano BPM responds before its partitions have leaders, and then loses a deployment on some of them. */
const NANO_BPM_ELECTION_MS = 10_000;

const CHECKOUT = fileURLToPath(new URL('../../', import.meta.url));
const SIGN_IN_SETTINGS = fileURLToPath(new URL('sign-in.yaml', import.meta.url));
const SIGNED_IN = { authorization: `Basic ${Buffer.from('bench:a-password').toString('base64')}` };

/** Each installs or builds its product if necessary, and gives undefined if it cannot run here. */
const PRODUCTS = {
  grevy: (profile) => grevy(CHECKOUT, profile),
  [LATEST_RELEASE]: (profile) => grevy(buildReleased(LATEST_RELEASE), profile),
  [NANO_BPM]: nanoBpm,
  'with-sign-in': () => grevy(CHECKOUT, { ...PROFILE, signIn: true }),
};
export const DEFAULT_PRODUCTS = ['grevy', LATEST_RELEASE, NANO_BPM];

/** Any other name is a commit, so that a cost can be bisected. */
export const productNamed = (name, profile) =>
  name in PRODUCTS ? PRODUCTS[name](profile) : grevy(buildReleased(name), profile);

function grevy(folder, profile = PROFILE) {
  const main = join(folder, 'packages/grevy/dist/main.js');
  const [program, ...words] = nodeCommand(profile);
  const headers = profile.signIn ? SIGNED_IN : {};
  return {
    headers,
    offers: () => true,
    // The client's windows decide much of the rate, so each release is measured with its own.
    client: async () =>
      (await import(pathToFileURL(join(folder, 'packages/grevy/dist/client/index.js')))).GrevyClient,
    async start(size, variables = {}, partitions = size) {
      const brokers = [];
      while (brokers.length < size) brokers.push(await brokerPorts());
      const server = new RunningServer(
        brokers[0],
        brokers.map(({ managementPort }) => managementPort),
      );
      for (const [nodeId, { grpcPort, restPort, managementPort }] of brokers.entries()) {
        const ports = ['--port', grpcPort, '--rest-port', restPort, '--management-port', managementPort];
        const args = [
          ...words,
          ...SERVER_FLAGS,
          main,
          'start',
          '--data',
          `data-${nodeId}`,
          '--host',
          '127.0.0.1',
          ...ports,
          ...(profile.signIn ? ['--config', SIGN_IN_SETTINGS] : []),
        ];
        server.run(program, args, {
          MANAGEMENT_ENDPOINT_EXPORTING_ENABLED: 'true',
          ...(size > 1 && clusterVariables(brokers, nodeId, partitions)),
          ...(typeof variables === 'function' ? variables(nodeId) : variables),
        });
      }
      if (size > 1) await whenReady(server, brokers, partitions, headers);
      return server;
    },
  };
}

async function brokerPorts() {
  const [grpcPort, restPort, managementPort, clusterPort] = await Promise.all(
    Array.from({ length: 4 }, freePort),
  );
  return { grpcPort, restPort, managementPort, clusterPort };
}

/** Each broker has a replica of every partition. */
function clusterVariables(brokers, nodeId, partitions) {
  return {
    GREVY_CLUSTER_SECRET: 'a secret of the benchmark',
    GREVY_NATS_SERVER: process.env.GREVY_NATS_SERVER,
    MANAGEMENT_ENDPOINT_REBALANCE_ENABLED: 'true',
    ZEEBE_BROKER_NETWORK_HOST: '127.0.0.1',
    ZEEBE_BROKER_NETWORK_INTERNALAPI_PORT: brokers[nodeId].clusterPort,
    ZEEBE_BROKER_CLUSTER_NODEID: nodeId,
    ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: brokers.length,
    ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: brokers.length,
    ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: partitions,
    ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS: brokers
      .map(({ clusterPort }) => `127.0.0.1:${clusterPort}`)
      .join(','),
  };
}

/** Until every broker sees all replicas, and each broker leads its share: the cost depends on who leads. */
async function whenReady(server, brokers, partitionCount, headers) {
  const isReady = async ({ restPort, managementPort }) => {
    const topology = await (await fetch(`http://127.0.0.1:${restPort}/v2/topology`, { headers })).json();
    const replicas = topology.brokers.flatMap(({ partitions }) => partitions);
    if (replicas.length < brokers.length * partitionCount) return false;
    const leadsShare = ({ partitions }) =>
      partitions.filter(({ role }) => role === 'leader').length >=
      Math.floor(partitionCount / brokers.length);
    if (topology.brokers.every(leadsShare)) return true;
    await fetch(`http://127.0.0.1:${managementPort}/actuator/rebalance`, { method: 'POST' });
    return false;
  };
  try {
    for (const broker of brokers) await server.startedWhen(() => isReady(broker).catch(() => false), 1_000);
  } catch (error) {
    await server.stop();
    throw error;
  }
}

function nanoBpm() {
  if (!isInNamespace() && !canEnterNamespace()) {
    console.error(
      `${NANO_BPM} is left out: it listens on all addresses, and unshare and ip cannot give it a network namespace here.`,
    );
    return undefined;
  }
  const folder = installed(NANO_BPM, 'npm', 'install', '--ignore-scripts', '--no-audit', '--no-fund');
  if (folder === undefined) return undefined;
  return {
    offers: ({ transport, brokers }) => transport === 'rest' && brokers === 1 && !PROFILE.signIn,
    async start(size) {
      if (!isInNamespace())
        throw new Error(`${NANO_BPM} runs only in a network namespace with loopback alone`);
      const ports = await Promise.all(Array.from({ length: size }, freePort));
      const server = new RunningServer({ restPort: ports[0] });
      const urls = ports.map((port) => `http://127.0.0.1:${port}`);
      const cluster = {
        NANOBPMN_NODES: urls.join(),
        NANOBPMN_PARTITIONS: size,
        NANOBPMN_RF: size,
        NANOBPMN_RAFT: 1,
      };
      for (const [nodeId, port] of ports.entries()) {
        server.run(join(folder, NANO_BPM_PROGRAM), [], {
          PORT: port,
          NANOBPMN_DATA_DIR: join(server.directory, `data-${nodeId}`),
          NANOBPMN_DURABILITY: 'sync',
          ...(size > 1 && { ...cluster, NANOBPMN_NODE_ID: nodeId }),
        });
      }
      const responds = (url) =>
        fetch(`${url}/v2/topology`).then(
          ({ ok }) => ok,
          () => false,
        );
      if (size > 1) for (const url of urls) await server.startedWhen(() => responds(url), 500);
      if (size > 1) await sleep(NANO_BPM_ELECTION_MS);
      return server;
    },
  };
}
