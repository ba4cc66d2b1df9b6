// Three brokers are restarted one after the other, as in an upgrade, while clients of several languages work through two
// gateways: none of them sees an error, although none of them calls twice.
// GREVY_UPGRADE_FROM names the `main.js` of an older version: the brokers begin with it, and the gateways stay with it.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Client } from '@grevy/test-support/clients/client';
import { DriverProcess, type Program } from '@grevy/test-support/clients/driver-process';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { goDriver, javaDriver, pythonDriver, zbctl } from '@grevy/test-support/clients/toolchains';
import { ZbctlClient } from '@grevy/test-support/clients/zbctl-client';
import { zeebeNodeClient } from '@grevy/test-support/clients/zeebe-node-client';
import { send } from '@grevy/test-support/rest/rest-calls';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import {
  CLUSTER_ENVIRONMENT,
  freePorts,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';
import { topologyOf } from '@grevy/test-support/cluster/seen-topology';

const PARTITIONS = 3;
const OLDER = process.env['GREVY_UPGRADE_FROM'];

type Open = (address: string) => Promise<Client>;

const driver = (program: Program | undefined): Open | undefined =>
  program && ((address) => DriverProcess.start(program, address));
const commandLine = NATS_SERVER === undefined ? undefined : await zbctl('8.3.0');
const CLIENTS: Readonly<Record<string, Open | undefined>> =
  NATS_SERVER === undefined
    ? {}
    : {
        node: (address) => Promise.resolve(zeebeNodeClient(address, { retry: false })),
        zbctl: commandLine && ((address) => Promise.resolve(new ZbctlClient(commandLine, address))),
        java: driver(await javaDriver('8.3.22', false)),
        go: driver(await goDriver()),
        python: driver(await pythonDriver()),
      };

/** A client that creates instances without a pause, and has a worker that completes them. */
class WorkingClient {
  created = 0;
  /** The instances that were requested since `endWarmUp`. A variable marks them. */
  counted = 0;
  readonly errors: string[] = [];
  #isWarm = false;
  #isEnding = false;
  #work: Promise<void> = Promise.resolve();

  constructor(
    readonly name: string,
    private readonly client: Client,
  ) {}

  async run(): Promise<() => Promise<void>> {
    const worker = await this.client.openWorker({
      type: this.name,
      name: this.name,
      outcome: { complete: {} },
      stream: false,
      timeoutMs: 10_000,
    });
    this.#work = this.#create();
    return async () => {
      await worker.close();
      await this.client.close();
    };
  }

  /** On a busy machine, the very first calls may time out, and create their instances all the same. */
  endWarmUp(): void {
    this.errors.length = 0;
    this.#isWarm = true;
  }

  async endCreating(): Promise<void> {
    this.#isEnding = true;
    await this.#work;
  }

  async #create(): Promise<void> {
    while (!this.#isEnding) {
      try {
        const instance = { bpmnProcessId: this.name, version: -1, variables: { isCounted: this.#isWarm } };
        await this.client.call('CreateProcessInstance', instance);
        this.created += 1;
        if (instance.variables.isCounted) this.counted += 1;
      } catch (error) {
        this.errors.push(`${new Date().toISOString()} ${this.name}: ${String(error)}`);
      }
    }
  }
}

describe.skipIf(NATS_SERVER === undefined)('a rolling restart', () => {
  let cluster: RunningCluster;
  let gateways: readonly RunningServer[] = [];

  beforeAll(async () => {
    // What a busy machine refuses has nothing to do with restarts.
    const env = { ZEEBE_BROKER_GATEWAY_ENABLE: 'false', ZEEBE_BROKER_BACKPRESSURE_ENABLED: 'false' };
    cluster = await RunningCluster.start({ size: 3, partitionsCount: PARTITIONS, env, firstEntry: OLDER });
    const start = (port: number) =>
      startServer(
        ['--contact-points', cluster.contactPoints],
        { ...CLUSTER_ENVIRONMENT, ZEEBE_GATEWAY_CLUSTER_PORT: String(port) },
        'gateway',
        OLDER,
      );
    gateways = await Promise.all((await freePorts(2)).map(start));
  });

  afterAll(async () => {
    await Promise.all(gateways.map((gateway) => gateway.stop()));
    await cluster?.destroy();
  });

  test('given clients that create and complete, when all brokers are restarted in turn, then none sees an error', async () => {
    const [first] = gateways;
    if (first === undefined) throw new Error('There are two gateways.');
    const calls = new GatewayCalls(first.address);
    const leaders = async () => (await topologyOf(calls)).leaders.size;
    await expect.poll(leaders, { timeout: 20_000 }).toBe(PARTITIONS);
    const names = Object.keys(CLIENTS).filter((name) => CLIENTS[name] !== undefined);
    const resources = names.map((name) => ({
      name: `${name}.bpmn`,
      content: Buffer.from(chargeProcess(name)),
    }));
    await calls.call('DeployResource', { resources });
    const clients = await Promise.all(
      names.map(async (name, index) => {
        const address = gateways[index % gateways.length]?.address ?? '';
        const client = await CLIENTS[name]?.(address);
        if (client === undefined) throw new Error(`There is no ${name}.`);
        return new WorkingClient(name, client);
      }),
    );
    const stops = await Promise.all(clients.map((client) => client.run()));
    const counts = () => clients.map(({ created }) => created);
    const idle = () =>
      clients.filter(({ created }) => created === 0).map(({ name, errors }) => [name, errors.at(-1)]);
    await expect.poll(idle, { timeout: 30_000 }).toEqual([]);

    for (const client of clients) client.endWarmUp();

    for (const nodeId of cluster.ports.keys()) {
      expect(await cluster.stopBroker(nodeId)).toBe(0);
      await cluster.startBroker(nodeId);
      const before = counts();
      const leastProgress = () => Math.min(...counts().map((count, index) => count - (before[index] ?? 0)));
      await expect.poll(leastProgress, { timeout: 30_000 }).toBeGreaterThan(0);
    }
    await Promise.all(clients.map((client) => client.endCreating()));

    expect(clients.flatMap(({ errors }) => errors)).toEqual([]);
    const variables = [{ name: 'isCounted', value: 'true' }];
    for (const { name, counted } of clients) {
      const body = {
        filter: { state: 'COMPLETED', processDefinitionId: name, variables },
        page: { limit: 1 },
      };
      const completed = async () => {
        const answer = await send(first, 'POST', '/process-instances/search', { body });
        return (answer.body as { readonly page?: { readonly totalItems: number } }).page?.totalItems;
      };
      await expect.poll(completed, { timeout: 60_000, interval: 250, message: name }).toBe(counted);
    }
    await Promise.all(stops.map((stop) => stop()));
    calls.close();
  }, 480_000);
});
