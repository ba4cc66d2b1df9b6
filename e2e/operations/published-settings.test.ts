// Clusters start with the environments and start commands of compose files and of Zeebe's Helm chart as they are published.
// Instead of containers there are addresses of this machine: names stand for them, and "all addresses" is the own one.
import { type ChildProcess, spawn } from 'node:child_process';
import { chmod, cp, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, describe, expect, onTestFailed, test } from 'vitest';
import { parse } from 'yaml';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { NATS_SERVER } from '@grevy/test-support/cluster/running-cluster';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { topologyOf } from '@grevy/test-support/cluster/seen-topology';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const SECRET = 'a secret of the tests';
const PARTITIONS = 3;

type Environment = Readonly<Record<string, string | number>>;

interface Container {
  /** By which the others reach it. */
  readonly names: readonly string[];
  readonly environment: Environment;
  /** In place of the image's `/usr/local/bin/startup.sh`. */
  readonly startScript?: string;
}

/** Of a published chart: the name of a pod ends with the number of its broker. */
const HELM_START_SCRIPT = `#!/usr/bin/env bash
set -eux -o pipefail
export ZEEBE_BROKER_CLUSTER_NODEID=\${ZEEBE_BROKER_CLUSTER_NODEID:-$[\${K8S_NAME##*-} * 1 + 0]}
exec "$ZB_HOME/bin/broker"
`;

const POD = 'camunda-zeebe';
const podHost = (id: number) => `${POD}-${id}.${POD}.default.svc`;

const HELM: readonly Container[] = [
  ...[0, 1, 2].map((id) => ({
    names: [podHost(id), ...(id === 0 ? [POD] : [])],
    startScript: HELM_START_SCRIPT,
    environment: {
      LC_ALL: 'C.UTF-8',
      K8S_NAME: `${POD}-${id}`,
      K8S_SERVICE_NAME: POD,
      K8S_NAMESPACE: 'default',
      ZEEBE_BROKER_NETWORK_ADVERTISEDHOST: podHost(id),
      // A folded text of YAML: blanks between the entries and a comma at the end.
      ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS: `${[0, 1, 2].map((each) => `${podHost(each)}:26502,`).join(' ')}`,
      ZEEBE_BROKER_CLUSTER_CLUSTERNAME: POD,
      ZEEBE_LOG_LEVEL: 'info',
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3',
      ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: '3',
      ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: '3',
      ZEEBE_BROKER_THREADS_CPUTHREADCOUNT: '3',
      ZEEBE_BROKER_THREADS_IOTHREADCOUNT: '3',
      ZEEBE_BROKER_GATEWAY_ENABLE: 'false',
      ZEEBE_BROKER_NETWORK_COMMANDAPI_PORT: '26501',
      ZEEBE_BROKER_NETWORK_INTERNALAPI_PORT: '26502',
      ZEEBE_BROKER_NETWORK_MONITORINGAPI_PORT: '9600',
      K8S_POD_NAME: `${POD}-${id}`,
      JAVA_TOOL_OPTIONS: '-XX:MaxRAMPercentage=25.0 -XX:+ExitOnOutOfMemoryError',
    },
  })),
  {
    names: ['gateway-pod'],
    environment: {
      ZEEBE_STANDALONE_GATEWAY: 'true',
      ZEEBE_GATEWAY_CLUSTER_CLUSTERNAME: POD,
      ZEEBE_GATEWAY_CLUSTER_MEMBERID: `${POD}-gateway-5d6f7c9b8-x2x9z`,
      ZEEBE_LOG_LEVEL: 'info',
      JAVA_TOOL_OPTIONS: '-XX:+ExitOnOutOfMemoryError',
      ZEEBE_GATEWAY_CLUSTER_CONTACTPOINT: `${POD}:26502`,
      ZEEBE_GATEWAY_NETWORK_HOST: '0.0.0.0',
      ZEEBE_GATEWAY_NETWORK_PORT: '26500',
      ZEEBE_GATEWAY_CLUSTER_HOST: 'gateway-pod',
      ZEEBE_GATEWAY_CLUSTER_PORT: '26502',
      ZEEBE_GATEWAY_MONITORING_HOST: '0.0.0.0',
      ZEEBE_GATEWAY_MONITORING_PORT: '9600',
    },
  },
];

async function ownComposeFile(): Promise<readonly Container[]> {
  const text = await readFile(join(ROOT, 'compose.cluster.yaml'), 'utf8');
  const { services } = parse(text.replace(/\$\{GREVY_CLUSTER_SECRET:.*\}/, SECRET), { merge: true }) as {
    readonly services: Readonly<Record<string, { readonly environment: Environment }>>;
  };
  return Object.entries(services)
    .filter(([name]) => name !== 'connectors')
    .map(([name, { environment }]) => ({ names: [name], environment }));
}

const hostOf = (index: number) => `127.0.0.${101 + index}`;

/** The containers as processes, each with an address of its own and the directories of the image. */
class Containers {
  readonly #processes: { readonly process: ChildProcess; readonly ended: Promise<unknown> }[] = [];
  #directory = '';
  output = '';

  async start(containers: readonly Container[]): Promise<void> {
    this.#directory = await mkdtemp(join(tmpdir(), 'grevy-containers-'));
    const names = containers.flatMap((container, index) =>
      container.names.map((name) => [name, hostOf(index)] as const),
    );
    // The longest first: a name may be the beginning of another one.
    names.sort(([one], [other]) => other.length - one.length);
    for (const [index, container] of containers.entries()) {
      const own = hostOf(index);
      const toAddresses = (value: string | number) =>
        names.reduce(
          (text, [name, address]) =>
            text.replaceAll(new RegExp(`(?<![\\w-])${name}(?![\\w-])`, 'g'), address),
          String(value).replaceAll('0.0.0.0', own),
        );
      const hosts = Object.entries(container.environment)
        .filter(([name]) => !/^K8S_|CLUSTERNAME|MEMBERID/.test(name))
        .map(([name, value]) => [name, toAddresses(value)] as const);
      const environment = { ...container.environment, ...Object.fromEntries(hosts) };
      await this.#run(own, container, environment);
    }
  }

  addressOf(index: number): string {
    return `${hostOf(index)}:26500`;
  }

  /** Whether every container passes its readiness probe. */
  async areReady(): Promise<boolean> {
    const probes = this.#processes.map((_, index) =>
      new ManagementCalls(`${hostOf(index)}:9600`).get('/ready'),
    );
    return (await Promise.all(probes)).every(({ status }) => status === 204);
  }

  async stop(): Promise<void> {
    for (const each of this.#processes) each.process.kill('SIGTERM');
    await Promise.all(this.#processes.map(({ ended }) => ended));
    await rm(this.#directory, { recursive: true, force: true, maxRetries: 3 });
  }

  async #run(address: string, { startScript }: Container, environment: Environment): Promise<void> {
    const home = join(this.#directory, address);
    const script = join(home, 'startup.sh');
    await mkdir(join(home, 'bin'), { recursive: true });
    await mkdir(join(home, 'data'));
    await symlink('data', join(home, 'grevy-data'));
    for (const name of ['broker', 'gateway'])
      await cp(join(ROOT, 'container', name), join(home, 'bin', name));
    await symlink(join(ROOT, 'packages/grevy/bin/grevy.js'), join(home, 'bin/grevy'));
    await writeFile(script, startScript ?? (await readFile(join(ROOT, 'container/startup.sh'))));
    await chmod(script, 0o755);
    const child = spawn(script, [], {
      cwd: home,
      env: {
        PATH: process.env['PATH'],
        HOME: home,
        ZB_HOME: home,
        ...(NATS_SERVER === undefined ? {} : { GREVY_NATS_SERVER: NATS_SERVER }),
        // Where a container listens on all addresses without being told to.
        ZEEBE_BROKER_NETWORK_HOST: address,
        SERVER_ADDRESS: address,
        GREVY_REST_HOST: address,
        ...Object.fromEntries(Object.entries(environment).map(([name, value]) => [name, String(value)])),
      },
      stdio: 'pipe',
    });
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8').on('data', (text: string) => (this.output += text));
    }
    this.#processes.push({ process: child, ended: new Promise((resolve) => child.once('close', resolve)) });
  }
}

// Only Linux has so many addresses of its own.
describe.skipIf(NATS_SERVER === undefined || process.platform !== 'linux')('three brokers start', () => {
  let containers: Containers;
  afterEach(() => containers.stop());

  test.each([
    ['the compose file of this repository', ownComposeFile, [3, 4]],
    ['the Helm chart of 8.3', () => Promise.resolve(HELM), [3]],
  ])('with %s', async (_, read, gateways) => {
    containers = new Containers();
    onTestFailed(() => console.error(containers.output));
    await containers.start(await read());
    // Partitions have leaders before their brokers have finished starting, which takes a slow machine longer than a request may.
    await expect.poll(() => containers.areReady(), { timeout: 120_000, interval: 200 }).toBe(true);

    for (const gateway of gateways) {
      const calls = new GatewayCalls(containers.addressOf(gateway));
      const leaders = async () => (await topologyOf(calls).catch(() => undefined))?.leaders.size;
      await expect.poll(leaders, { timeout: 60_000, interval: 200 }).toBe(PARTITIONS);
      const content = Buffer.from(chargeProcess('orders'));
      await calls.call('DeployResource', { resources: [{ name: 'orders.bpmn', content }] });
      const instance = { bpmnProcessId: 'orders', version: -1, variables: '{}' };
      const created = await calls.callOnceDeployed('CreateProcessInstance', instance);
      expect(created).toMatchObject({ bpmnProcessId: 'orders' });
      calls.close();
    }
  });
});
