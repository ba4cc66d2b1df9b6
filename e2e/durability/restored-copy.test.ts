// A drill with the settings of production harms nobody: `grevy restore --copy` of one server, and of a cluster.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import {
  CLUSTER_ENVIRONMENT,
  freePorts,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';
import { processXml, taskExtensions } from '@grevy/test-support/connectors/connector-models';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { startTarget } from '@grevy/test-support/network/loopback-target';
import { ENTRIES, run, startProgram } from '@grevy/test-support/processes/run-program';
import { download, expectContent, uploaded } from '@grevy/test-support/rest/document-calls';
import { send } from '@grevy/test-support/rest/rest-calls';
import { Browser } from '@grevy/test-support/server/configured-api';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';

const WAIT = { timeout: 90_000, interval: 200 };
const COPY = 'This is a restored copy';

/** Everything that acts outside is switched on, and leads to one target or into one folder. */
async function production() {
  const directory = await mkdtemp(join(tmpdir(), 'grevy-copy-'));
  onTestFinished(() => rm(directory, { recursive: true, force: true, maxRetries: 3 }));
  const target = await startTarget(() => ({}));
  onTestFinished(async () => void (await target.close()));
  const outside = join(directory, 'outside');
  const env = {
    MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
    ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
    ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(outside, 'backups'),
    DOCUMENT_STORE_SHARED_CLASS: 'io.camunda.document.store.localstorage.LocalStorageDocumentStoreProvider',
    DOCUMENT_STORE_SHARED_PATH: join(outside, 'documents'),
  };
  const effects = {
    ZEEBE_BROKER_DATA_BACKUP_SCHEDULE: 'PT1H',
    ZEEBE_BROKER_EXPORTERS_FILE_CLASSNAME: 'io.grevy.exporter.JsonlExporter',
    ZEEBE_BROKER_EXPORTERS_FILE_ARGS_PATH: join(outside, 'records.jsonl'),
    GREVY_NOTIFICATIONS_WEBHOOK_URL: `${target.url}/notified`,
    GREVY_MONITOR_SIGNIN_SERVERADDRESS: target.url,
  };
  return {
    directory,
    target,
    env,
    envWithEffects: { ...env, ...effects },
    isExported: () => existsSync(join(outside, 'records.jsonl')),
    filesOutside: () => readdirSync(outside, { recursive: true }).sort(),
  };
}

async function started(...given: Parameters<typeof startServer>): Promise<RunningServer> {
  const server = await startServer(...given);
  onTestFinished(async () => void (await server.stop()));
  return server;
}

/** An instance that pays through a connector, and a webhook that starts another. */
async function startPayment(server: RunningServer, url: string, variables: object): Promise<string> {
  const properties = { type: 'io.camunda:webhook:1', context: 'pay', method: 'any', 'auth.type': 'NONE' };
  const webhook = Object.entries(properties).map(
    ([name, value]) => `<zeebe:property name="inbound.${name}" value="${value}"/>`,
  );
  const task = taskExtensions({
    type: 'io.camunda:http-json:1',
    inputs: { method: 'POST', url: `${url}/paid` },
  });
  const model = processXml(
    'payment',
    `<bpmn:startEvent id="start"><bpmn:extensionElements><zeebe:properties>${webhook.join('')}</zeebe:properties></bpmn:extensionElements></bpmn:startEvent>
    <bpmn:serviceTask id="pay">${task}</bpmn:serviceTask><bpmn:sequenceFlow id="a" sourceRef="start" targetRef="pay"/>
    <bpmn:userTask id="check"><bpmn:extensionElements><zeebe:userTask/><zeebe:assignmentDefinition assignee="ana"/></bpmn:extensionElements></bpmn:userTask>
    <bpmn:sequenceFlow id="b" sourceRef="start" targetRef="check"/>`,
  );
  const calls = new GatewayCalls(server.address);
  await calls.call('DeployResource', { resources: [{ name: 'payment.bpmn', content: Buffer.from(model) }] });
  const request = { bpmnProcessId: 'payment', version: -1, variables: JSON.stringify(variables) };
  const { processInstanceKey } = await calls.callOnceDeployed('CreateProcessInstance', request);
  calls.close();
  return String(processInstanceKey);
}

const grevy = (server: RunningServer, ...args: string[]) =>
  run('grevy', args, {
    env: { ZEEBE_ADDRESS: server.address, ZEEBE_REST_ADDRESS: `http://${server.restAddress}` },
  });
const backUp = (server: RunningServer, id: string) =>
  run('grevy', ['backup', 'create', id, '--management-address', server.managementAddress]);
const isCopy = async (server: RunningServer) => (await grevy(server, 'status')).stdout.includes(COPY);
const pageOf = async (server: RunningServer, path: string) =>
  (await fetch(`http://${server.restAddress}${path}`)).text();

/** @returns its output so far */
function separateConnectors(server: RunningServer, webhookPort: number): () => string {
  const addresses = ['--address', server.address, '--rest-address', `http://${server.restAddress}`];
  const child = startProgram('grevy', [
    'connectors',
    ...addresses,
    '--allow',
    '127.0.0.1',
    '--webhook-port',
    String(webhookPort),
  ]);
  onTestFinished(() => void child.kill('SIGKILL'));
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
  return () => output;
}

it('a copy of one server changes nothing outside until it is released and restarted', async () => {
  const { directory, target, env, envWithEffects, filesOutside, isExported } = await production();
  const original = await started(['--data', join(directory, 'data')], env);
  const scan = await uploaded(original, 'scan');
  await startPayment(original, target.url, {});
  const erased = await startPayment(original, target.url, { scan });
  expect(await backUp(original, '1')).toMatchObject({ exitCode: 0 });
  expect((await grevy(original, 'copy', 'release')).stderr).toContain('not a restored copy');
  await original.stop();
  const before = filesOutside();

  const data = ['--data', join(directory, 'drill')];
  const restore = ['restore', '--backup-id', '1', ...data];
  const command = [process.execPath, ENTRIES.grevy, ...restore].join(' ');
  const asked = spawnSync('script', ['-qec', command, '/dev/null'], {
    input: 'n\n',
    encoding: 'utf8',
    env: { ...process.env, ...env },
  });
  expect([asked.status, asked.stdout]).toEqual([1, expect.stringContaining('use --copy')]);
  expect(await run('grevy', [...restore, '--copy'], { env })).toMatchObject({ exitCode: 0 });
  const [port, restPort, webhookPort] = await freePorts(3);
  const options = [...data, '--port', String(port), '--rest-port', String(restPort)];
  const copy = await started(options, envWithEffects);
  const connectors = separateConnectors(copy, webhookPort);

  await expect.poll(connectors, WAIT).toContain('Inbound connectors do not listen');
  await expect.poll(connectors, WAIT).toMatch(/Connector .*This is a restored copy/);
  const callWebhook = async () =>
    (await fetch(`http://127.0.0.1:${webhookPort}/inbound/pay`, { method: 'POST' })).status;
  expect(await callWebhook()).toBe(404);
  expect(await isCopy(copy)).toBe(true);
  for (const path of ['/operate', '/tasklist', '/admin', '/welcome'])
    expect(await pageOf(copy, path)).toContain('data-copy');
  expect((await backUp(copy, '2')).stderr).toContain(COPY);
  expect((await send(copy, 'DELETE', `/documents/${scan.documentId}`)).status).toBe(409);
  expect(await uploaded(copy, 'of the drill')).toMatchObject({ storeId: 'local' });
  expect(await grevy(copy, 'cancel', erased, '--yes')).toMatchObject({ exitCode: 0 });
  expect(await grevy(copy, 'erase', erased, '--yes')).toMatchObject({ exitCode: 0 });
  await expectContent(download(copy, scan), 'scan');

  expect(await grevy(copy, 'copy', 'release')).toMatchObject({ exitCode: 0 });
  expect(await isCopy(copy)).toBe(true);
  await copy.stop();
  expect([filesOutside(), target.requests]).toEqual([before, []]);

  const released = await started(options, envWithEffects);
  const called = () => [...new Set(target.requests.map(({ url }) => url))].sort();
  await expect.poll(callWebhook, WAIT).toBe(200);
  await expect.poll(called, WAIT).toEqual(['/notified', '/paid']);
  await expect.poll(isExported, WAIT).toBe(true);
  expect(await isCopy(released)).toBe(false);
  expect(await pageOf(released, '/operate')).not.toContain('data-copy');
}, 300_000);

it.skipIf(NATS_SERVER === undefined)(
  'a replaced disk, a further broker and a standalone gateway learn from a cluster that it is a copy',
  async () => {
    const { directory, target, env, envWithEffects, filesOutside, isExported } = await production();
    const original = await started(['--data', join(directory, 'data')], env);
    const scan = await uploaded(original, 'scan');
    await startPayment(original, target.url, {});
    expect(await backUp(original, '1')).toMatchObject({ exitCode: 0 });
    await original.stop();
    const before = filesOutside();

    // Broker 0 is the only contact point, so with a new disk it has nobody to ask for the route password.
    const options = {
      size: 3,
      partitionsCount: 1,
      spareBrokers: 1,
      contactPoints: 'first',
      env: envWithEffects,
    };
    const cluster = await RunningCluster.restore(options, 1, '--copy');
    onTestFinished(() => cluster.destroy());
    await cluster.kill(0, { withServer: true });
    await cluster.wipe(0);
    expect((await cluster.startBroker(0)).output()).toContain(COPY);
    expect((await cluster.startBroker(3)).output()).toContain(COPY);
    await cluster.stopBroker(3);
    const [port] = await freePorts(1);
    const gatewayEnv = { ...CLUSTER_ENVIRONMENT, ...env, ZEEBE_GATEWAY_CLUSTER_PORT: String(port) };
    const gateway = await started(['--contact-points', cluster.contactPoints], gatewayEnv, 'gateway');

    await expect.poll(() => isCopy(gateway), WAIT).toBe(true);
    const activation = {
      type: 'io.camunda:http-json:1',
      worker: 'grevy-connectors',
      timeout: 1000,
      maxJobsToActivate: 1,
    };
    expect(
      JSON.stringify((await send(gateway, 'POST', '/jobs/activation', { body: activation })).body),
    ).toContain(COPY);
    expect((await send(gateway, 'DELETE', `/documents/${scan.documentId}`)).status).toBe(409);
    expect((await backUp(gateway, '2')).stderr).toContain(COPY);
    expect([filesOutside(), target.requests]).toEqual([before, []]);

    expect(await grevy(gateway, 'copy', 'release')).toMatchObject({ exitCode: 0 });
    for (const nodeId of [0, 1, 2]) {
      await expect.poll(() => isCopy(gateway), WAIT).toBe(true);
      await cluster.stopBroker(nodeId);
      await cluster.startBroker(nodeId);
    }
    await expect.poll(() => isCopy(gateway), WAIT).toBe(false);
    await expect.poll(isExported, WAIT).toBe(true);
  },
  400_000,
);

it.skipIf(NATS_SERVER === undefined)(
  'after the restore of a cluster, a cookie that signed out since the backup stays refused',
  async () => {
    const { directory, env: stores } = await production();
    const env = {
      ...stores,
      CAMUNDA_SECURITY_INITIALIZATION_USERS_0_USERNAME: 'demo',
      CAMUNDA_SECURITY_INITIALIZATION_USERS_0_PASSWORD: 'demo',
      CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES_ADMIN_USERS_0: 'demo',
      GREVY_MONITOR_SIGNIN_SESSIONSECRET: 'a secret that outlives the cluster',
    };
    const original = await started(['--data', join(directory, 'data')], env);
    const leaving = new Browser(original);
    await leaving.logIn('demo', 'demo');
    expect(await backUp(original, '1')).toMatchObject({ exitCode: 0 });
    await leaving.copy().fetch('/operate/sign-out', { method: 'POST' });
    await original.stop();

    const cluster = await RunningCluster.restore({ size: 2, partitionsCount: 1, env }, 1);
    onTestFinished(() => cluster.destroy());

    const later = new Browser(cluster.broker(0));
    await later.logIn('demo', 'demo');
    expect(await later.copy(cluster.broker(1)).me()).toMatchObject({ username: 'demo' });
    expect(await leaving.copy(cluster.broker(1)).me()).toBe(401);
  },
  300_000,
);
