// Backups while clients work, and what is there after a restore: of one server, and of a cluster.
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { cp, mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterEach, expect, it } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { PAID_ORDERS } from '@grevy/test-support/cluster/checked-processes';
import {
  CLUSTER_ENVIRONMENT,
  freePorts,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';
import { shortenLog } from '@grevy/test-support/cluster/shorten-log';
import { run } from '@grevy/test-support/processes/run-program';
import { download, expectContent, pathOf, upload, uploaded } from '@grevy/test-support/rest/document-calls';
import { send } from '@grevy/test-support/rest/rest-calls';
import { Browser } from '@grevy/test-support/server/configured-api';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';

const INSTANCES = 12;
const PARTITIONS = '2';
const SCAN = randomBytes(1_200_000);

const ending: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const end of ending.splice(0).reverse()) await end();
});

async function temporaryDirectory(): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'grevy-backup-'));
  ending.push(() => rm(directory, { recursive: true, force: true, maxRetries: 3 }));
  return directory;
}

function settings(directory: string): Readonly<Record<string, string>> {
  return {
    ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: PARTITIONS,
    ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
    ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(directory, 'backups'),
    MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
  };
}

async function createInstances(calls: GatewayCalls): Promise<readonly unknown[]> {
  const content = Buffer.from(chargeProcess('orders'));
  await calls.call('DeployResource', { resources: [{ name: 'orders.bpmn', content }] });
  const keys: unknown[] = [];
  while (keys.length < INSTANCES) {
    const request = { bpmnProcessId: 'orders', version: -1, variables: '{}' };
    keys.push((await calls.callOnceDeployed('CreateProcessInstance', request))['processInstanceKey']);
  }
  return keys;
}

/** Completes as many jobs as there shall be. @returns the instances that had them */
async function completeJobs(calls: GatewayCalls, count: number): Promise<ReadonlySet<unknown>> {
  const done = new Set<unknown>();
  while (done.size < count) {
    const answers = await calls.collect('ActivateJobs', {
      type: 'orders',
      worker: 'w',
      timeout: 60_000,
      maxJobsToActivate: count - done.size,
      requestTimeout: 20_000,
    });
    const jobs = answers.flatMap((answer) => answer['jobs'] as { key: string; processInstanceKey: string }[]);
    for (const { key, processInstanceKey } of jobs) {
      await calls.call('CompleteJob', { jobKey: key, variables: '{}' });
      done.add(processInstanceKey);
    }
  }
  return done;
}

async function backUp(server: RunningServer, backupId: number): Promise<void> {
  const management = new ManagementCalls(server.managementAddress);
  expect(await management.post('/actuator/backups', { backupId })).toMatchObject({ status: 202 });
  await expect
    .poll(async () => (await management.get(`/actuator/backups/${backupId}`)).body, { timeout: 30_000 })
    .toMatchObject({ backupId, state: 'COMPLETED', details: [{ partitionId: 1 }, { partitionId: 2 }] });
}

it('given sessions, then a restart keeps them and their sign-outs, and a backup gives nobody a valid cookie', async () => {
  const directory = await temporaryDirectory();
  const env = {
    ...settings(directory),
    CAMUNDA_SECURITY_INITIALIZATION_USERS_0_USERNAME: 'demo',
    CAMUNDA_SECURITY_INITIALIZATION_USERS_0_PASSWORD: 'demo',
    CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES_ADMIN_USERS_0: 'demo',
  };
  const start = async (name: string) => {
    const server = await startServer(['--data', join(directory, name)], env);
    ending.push(() => server.stop());
    return server;
  };
  const first = await start('data');
  expect((await stat(join(directory, 'data', 'session-secret'))).mode & 0o777).toBe(0o600);
  const [staying, leaving] = [new Browser(first), new Browser(first)];
  for (const browser of [staying, leaving]) await browser.logIn('demo', 'demo');
  await backUp(first, 1);
  await leaving.copy().fetch('/operate/sign-out', { method: 'POST' });
  await first.stop('SIGKILL');

  const restarted = await start('data');
  expect(await staying.copy(restarted).me()).toMatchObject({ username: 'demo' });
  expect(await leaving.copy(restarted).me()).toBe(401);

  // An operator may have emptied the data directory except for the secret.
  await cp(join(directory, 'data', 'session-secret'), join(directory, 'copy', 'session-secret'));
  const restored = await run('grevy', ['restore', '--backup-id', '1', '--data', join(directory, 'copy')], {
    env,
  });
  expect(restored, restored.stderr).toMatchObject({ exitCode: 0 });
  const forger = new Browser(await start('copy'));
  await forger.logIn('demo', 'demo');
  expect(await forger.me()).toMatchObject({ username: 'demo' });
  expect([await forger.copy(restarted).me(), await leaving.copy(forger.api).me()]).toEqual([401, 401]);
});

it('given a backup of a server, then a restored one goes on from there, whatever has happened since', async () => {
  const directory = await temporaryDirectory();
  const env = settings(directory);
  const server = await startServer(['--data', join(directory, 'data')], env);
  const calls = new GatewayCalls(server.address);
  const created = await createInstances(calls);
  const before = await completeJobs(calls, 3);
  const scan = await uploaded(server, SCAN);
  const { url } = (await send(server, 'POST', pathOf(scan, '/links'))).body as { url: string };

  await backUp(server, 7);
  await completeJobs(calls, INSTANCES - 3);
  const management = new ManagementCalls(server.managementAddress);
  expect(await management.post('/actuator/backups', { backupId: 7 })).toMatchObject({ status: 409 });
  await backUp(server, 8);
  expect((await management.get('/actuator/backups')).body).toMatchObject([{ backupId: 8 }, { backupId: 7 }]);
  await management.delete('/actuator/backups/8');
  expect(await management.get('/actuator/backups/8')).toMatchObject({ status: 404 });
  calls.close();
  await server.stop();

  const data = join(directory, 'restored');
  const missing = await run('grevy', ['restore', '--backup-id', '8', '--data', data], { env });
  expect(missing).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('does not exist') as string });
  const restored = await run('grevy', ['restore', '--backup-id', '7', '--data', data], { env });
  expect(restored, restored.stderr).toMatchObject({ exitCode: 0 });
  const used = await run('grevy', ['restore', '--backup-id', '7', '--data', join(directory, 'data')], {
    env,
  });
  expect(used).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('already contains partitions') as string,
  });

  const next = await startServer(['--data', data], env);
  ending.push(() => next.stop());
  const nextCalls = new GatewayCalls(next.address);
  await expectContent(download(next, scan), SCAN);
  await expectContent(fetch(url.replace(server.restAddress, next.restAddress)), SCAN);
  const after = await completeJobs(nextCalls, INSTANCES - 3);
  expect(new Set([...before, ...after])).toEqual(new Set(created));
  const [newest] = (await createInstances(nextCalls)) as readonly string[];
  expect(created).not.toContain(newest);
  nextCalls.close();
});

it('given a job policy and active jobs, then a restored server keeps the limit and all of its slots', async () => {
  const directory = await temporaryDirectory();
  const env = settings(directory);
  let server = await startServer(['--data', join(directory, 'data')], env);
  ending.push(() => server.stop());
  const activate = async (requestTimeout: number): Promise<readonly string[]> => {
    const body = { type: 'orders', timeout: 600_000, maxJobsToActivate: INSTANCES, requestTimeout };
    return (await send(server, 'POST', '/jobs/activation', { body })).body.jobs.map(({ jobKey }) => jobKey);
  };
  const fillSlots = async () => {
    const keys: string[] = [];
    while (keys.length < 2) keys.push(...(await activate(20_000)));
    expect([...keys, ...(await activate(-1))]).toHaveLength(2);
    return keys;
  };
  const complete = async (keys: readonly string[]) => {
    for (const key of keys) expect((await send(server, 'POST', `/jobs/${key}/completion`)).status).toBe(204);
  };
  const policy = { jobType: 'orders', maxActive: 2 };
  await send(server, 'PUT', '/grevy/job-policies', { body: policy });
  const calls = new GatewayCalls(server.address);
  await createInstances(calls);
  calls.close();
  const active = await fillSlots();
  await backUp(server, 1);
  await server.stop();

  const data = join(directory, 'restored');
  const restored = await run('grevy', ['restore', '--backup-id', '1', '--data', data], { env });
  expect(restored, restored.stderr).toMatchObject({ exitCode: 0 });
  server = await startServer(['--data', data], env);

  // The limit applies at once, whereas the list comes from the read model, which may trail the restored log.
  expect(await activate(500)).toEqual([]);
  await expect
    .poll(async () => (await send(server, 'GET', '/grevy/job-policies')).body.items)
    .toMatchObject([policy]);
  await complete(active);
  for (let left = INSTANCES - 2; left > 0; left -= 2) await complete(await fillSlots());
});

// That release wrote backup 7 of two partitions, in which twelve instances of `orders` wait for their job.
it('restores a backup of 194e4764, which has no read model, with its running instances', async () => {
  const directory = await temporaryDirectory();
  const archive = fileURLToPath(new URL('older-backups/194e4764.tar.gz', import.meta.url));
  await promisify(execFile)('tar', ['-xzf', archive, '-C', directory]);
  const env = settings(directory);
  const data = join(directory, 'restored');

  const restored = await run('grevy', ['restore', '--backup-id', '7', '--data', data], { env });

  expect(restored, restored.stderr).toMatchObject({ exitCode: 0 });
  const server = await startServer(['--data', data], env);
  ending.push(() => server.stop());
  const calls = new GatewayCalls(server.address);
  expect((await completeJobs(calls, INSTANCES)).size).toBe(INSTANCES);
  calls.close();
  const body = { filter: { state: 'COMPLETED' } };
  await expect
    .poll(async () => (await send(server, 'POST', '/process-instances/search', { body })).body)
    .toMatchObject({ page: { totalItems: INSTANCES } });
});

it('given a backup while deployments, subscriptions and messages pass between partitions, then all arrive after a restore', async () => {
  const directory = await temporaryDirectory();
  const env = settings(directory);
  const server = await startServer(['--data', join(directory, 'data')], env);
  const calls = new GatewayCalls(server.address);
  await calls.call('DeployResource', { resources: [{ name: 'paid.bpmn', content: PAID_ORDERS }] });
  const pay = (gateway: GatewayCalls, id: number) =>
    gateway.call('PublishMessage', { name: 'paid', correlationKey: `${id}`, timeToLive: 600_000 });
  let orders = 0;
  const order = async (): Promise<void> => {
    const id = orders++;
    const content = Buffer.from(chargeProcess(`other-${id}`));
    await calls.call('DeployResource', { resources: [{ name: 'other.bpmn', content }] });
    const request = { bpmnProcessId: 'paid-orders', version: -1, variables: `{"id":"${id}"}` };
    await calls.callOnceDeployed('CreateProcessInstance', request);
    await pay(calls, id);
  };
  await Promise.all(Array.from({ length: INSTANCES }, order));
  const busy = async (): Promise<void> => {
    while (orders < 10 * INSTANCES) await order();
  };
  await Promise.all([backUp(server, 1), busy(), busy(), busy(), busy()]);
  calls.close();
  await server.stop();

  const data = join(directory, 'restored');
  expect(await run('grevy', ['restore', '--backup-id', '1', '--data', data], { env })).toMatchObject({
    exitCode: 0,
  });
  const next = await startServer(['--data', data], env);
  ending.push(() => next.stop());
  const nextCalls = new GatewayCalls(next.address);

  // Who paid after the backup has to do so again.
  for (let id = INSTANCES; id < orders; id++) await pay(nextCalls, id);
  const search = async (path: string) => {
    const { body } = await send(next, 'POST', `${path}/search`, { body: { page: { limit: 1000 } } });
    return (body as { items: readonly Readonly<Record<string, string>>[] }).items;
  };
  const restored = (await search('/process-instances')).map(({ processInstanceKey }) => processInstanceKey);
  expect(restored.length).toBeGreaterThanOrEqual(INSTANCES);
  expect(await completeJobs(nextCalls, restored.length)).toEqual(new Set(restored));
  for (const { processDefinitionKey } of await search('/process-definitions')) {
    const partitionOfNewInstance = async () => {
      const created = await nextCalls.call('CreateProcessInstance', {
        processDefinitionKey,
        variables: '{"id":"new"}',
      });
      return BigInt(String(created['processInstanceKey'])) >> 51n;
    };
    await expect.poll(partitionOfNewInstance, { timeout: 60_000, interval: 5 }).toBe(2n);
  }
  nextCalls.close();
});

it.skipIf(NATS_SERVER === undefined)(
  'given a backup of three brokers that a gateway was asked for, then two others go on with it',
  async () => {
    const directory = await temporaryDirectory();
    const env = settings(directory);
    const options = { size: 3, partitionsCount: Number(PARTITIONS), env };
    const cluster = await RunningCluster.start(options);
    const [port] = await freePorts(1);
    const gateway = await startServer(
      ['--contact-points', cluster.contactPoints],
      {
        ...CLUSTER_ENVIRONMENT,
        ZEEBE_GATEWAY_CLUSTER_PORT: String(port),
        MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
      },
      'gateway',
    );
    const calls = new GatewayCalls(gateway.address);
    const created = await createInstances(calls);
    // The log of a partition does not go back to its beginning then.
    await shortenLog(cluster, 1);
    const scan = await uploaded(gateway, SCAN);
    const deleted = await uploaded(cluster.broker(1), 'deleted', undefined, '?documentId=deleted');
    expect((await upload(gateway, 'again', undefined, '?documentId=deleted')).status).toBe(409);
    await backUp(gateway, 1);
    await completeJobs(calls, INSTANCES);
    calls.close();

    // Documents outlive a broker, and it brings back none that was deleted while it was down.
    await cluster.kill(0, { withServer: true });
    await expectContent(download(gateway, scan), SCAN);
    expect((await send(cluster.broker(2), 'DELETE', '/documents/deleted')).status).toBe(204);
    const later = await uploaded(gateway, 'later');
    const returned = await cluster.startBroker(0);
    expect((await download(returned, deleted)).status).toBe(404);
    await expectContent(download(returned, later), 'later');
    await gateway.stop();
    await cluster.destroy();

    const restored = await RunningCluster.restore({ ...options, size: 2 }, 1);
    ending.push(() => restored.destroy());

    // Those whose records the log no longer had are known from the state.
    const running = async () => {
      const body = { filter: { state: 'ACTIVE' } };
      const answer = await send(restored.broker(1), 'POST', '/process-instances/search', { body });
      return (answer.body as { page?: { totalItems: number } }).page?.totalItems;
    };
    await expect.poll(running).toBe(INSTANCES);
    await expectContent(download(restored.broker(1), scan), SCAN);
    const nextCalls = new GatewayCalls(restored.broker(1).address);
    expect(await completeJobs(nextCalls, INSTANCES)).toEqual(new Set(created));
    nextCalls.close();
  },
);
