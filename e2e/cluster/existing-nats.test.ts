// Brokers and a gateway on three servers of NATS that they do not run themselves.
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { ForeignNats, LOGIN, SYSTEM_LOGIN } from '@grevy/test-support/nats/foreign-nats';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { send } from '@grevy/test-support/rest/rest-calls';
import { run } from '@grevy/test-support/processes/run-program';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { NATS_SERVER } from '@grevy/test-support/cluster/running-cluster';
import { topologyOf } from '@grevy/test-support/cluster/seen-topology';

const INSTANCE = { bpmnProcessId: 'orders', version: -1, variables: '{}' };
const POLLING = { timeout: 60_000, interval: 200 };
const USER = { GREVY_NATS_USER: LOGIN.user, GREVY_NATS_PASSWORD: LOGIN.password };

describe.skipIf(NATS_SERVER === undefined)('a NATS that exists', () => {
  let nats: ForeignNats;
  const cleanUp: (() => unknown)[] = [];

  beforeAll(async () => {
    nats = await ForeignNats.start({ size: 3 });
  });
  afterEach(async () => {
    for (const each of cleanUp.splice(0).reverse()) await each();
  });
  afterAll(() => nats?.destroy());

  async function start(
    command: 'start' | 'gateway',
    args: readonly string[],
    env: object,
  ): Promise<RunningServer> {
    const server = await startServer(
      ['--nats-url', nats.urls.join(','), ...args],
      { ...USER, ...env },
      command,
    );
    cleanUp.push(() => server.stop('SIGKILL'));
    return server;
  }

  const dataOf = (clusterName: string, nodeId: number) => join(nats.directory, `${clusterName}-${nodeId}`);

  function settingsOf(clusterName: string, nodeId: number, size: number): Readonly<Record<string, string>> {
    return {
      ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
      ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(nats.directory, 'backups'),
      GREVY_NATS_SYSTEMUSER: SYSTEM_LOGIN.user,
      GREVY_NATS_SYSTEMPASSWORD: SYSTEM_LOGIN.password,
      GREVY_NATS_REPLICAS: '3',
      MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
      ZEEBE_BROKER_CLUSTER_CLUSTERNAME: clusterName,
      ZEEBE_BROKER_CLUSTER_NODEID: String(nodeId),
      ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: String(size),
      ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: String(size),
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '2',
      // Threads have connections of their own.
      GREVY_BROKER_PARTITIONTHREADS: String(nodeId),
    };
  }

  function startBroker(clusterName: string, nodeId: number, size: number): Promise<RunningServer> {
    return start('start', ['--data', dataOf(clusterName, nodeId)], settingsOf(clusterName, nodeId, size));
  }

  async function clientOf({ address }: RunningServer): Promise<GatewayCalls> {
    const calls = new GatewayCalls(address);
    cleanUp.push(() => calls.close());
    await expect.poll(async () => (await topologyOf(calls)).leaders.size, POLLING).toBe(2);
    return calls;
  }

  /** On both partitions. */
  async function createInstances(calls: GatewayCalls): Promise<readonly string[]> {
    const resources = [{ name: 'orders.bpmn', content: Buffer.from(chargeProcess('orders')) }];
    await calls.call('DeployResource', { resources });
    const keys: string[] = [];
    while (new Set(keys.map((key) => BigInt(key) >> 51n)).size < 2) {
      keys.push(
        String((await calls.callOnceDeployed('CreateProcessInstance', INSTANCE))['processInstanceKey']),
      );
    }
    return keys;
  }

  async function expectFound(server: RunningServer, keys: readonly string[]): Promise<void> {
    const found = async () => {
      const { body } = await send(server, 'POST', '/process-instances/search', { body: {} });
      const { items = [] } = body as { readonly items?: readonly { readonly processInstanceKey: string }[] };
      return items.map(({ processInstanceKey }) => processInstanceKey).sort();
    };
    await expect.poll(found, POLLING).toEqual([...keys].sort());
  }

  test('given settings that leave open whether it syncs, or contradict each other, then the start says what to set', async () => {
    const data = ['--data', dataOf('refused', 0)];
    await expect(start('start', data, {})).rejects.toThrow(
      'Set GREVY_NATS_SYSTEMUSER, or GREVY_NATS_SYNCED=true',
    );
    await expect(start('gateway', ['--contact-points', '127.0.0.1:1'], {})).rejects.toThrow(
      'Set either grevy.nats.url or initialContactPoints.',
    );
  });

  test('given one broker, when it loses its disk after a snapshot, then it has all instances again', async () => {
    const first = await startBroker('alone', 0, 1);
    const keys = await createInstances(await clientOf(first));
    await expectFound(first, keys);
    expect(existsSync(join(dataOf('alone', 0), 'nats', 'server.conf'))).toBe(false);
    await new ManagementCalls(first.managementAddress).post('/actuator/partitions/takeSnapshot');

    await first.stop('SIGKILL');
    await rm(dataOf('alone', 0), { recursive: true });
    const second = await startBroker('alone', 0, 1);

    const calls = await clientOf(second);
    await expectFound(second, keys);
    for (const processInstanceKey of keys) await calls.call('CancelProcessInstance', { processInstanceKey });
  });

  test('given a backup of a broker with logs on its disk, then it is restored into NATS', async () => {
    const local = await startServer(['--data', dataOf('local', 0)], settingsOf('local', 0, 1));
    cleanUp.push(() => local.stop('SIGKILL'));
    const keys = await createInstances(await clientOf(local));
    const management = new ManagementCalls(local.managementAddress);
    await management.post('/actuator/backups', { backupId: 1 });
    await expect
      .poll(async () => (await management.get('/actuator/backups/1')).body, POLLING)
      .toMatchObject({ state: 'COMPLETED' });

    const env = { ...USER, ...settingsOf('moved', 0, 1), GREVY_NATS_URL: nats.urls.join(',') };
    const restored = await run('grevy', ['restore', '--backup-id', '1', '--data', dataOf('moved', 0)], {
      env,
    });

    expect(restored, restored.stderr).toMatchObject({ exitCode: 0 });
    const calls = await clientOf(await startBroker('moved', 0, 1));
    for (const processInstanceKey of keys) await calls.call('CancelProcessInstance', { processInstanceKey });
  });

  test('given two brokers and a gateway, when a broker and a server of NATS are lost, then the other goes on', async () => {
    const [lost] = await Promise.all([startBroker('pair', 0, 2), startBroker('pair', 1, 2)]);
    const gateway = await start('gateway', [], { ZEEBE_GATEWAY_CLUSTER_CLUSTERNAME: 'pair' });
    const calls = await clientOf(gateway);
    const keys = await createInstances(calls);

    await lost.stop('SIGKILL');
    await nats.kill(0);

    await expect.poll(async () => [...(await topologyOf(calls)).leaders.values()], POLLING).toEqual([1, 1]);
    const created = () => calls.call('CreateProcessInstance', INSTANCE);
    await expectFound(gateway, keys);
    await expect.poll(created, POLLING).toMatchObject({ bpmnProcessId: 'orders' });
  });
});
