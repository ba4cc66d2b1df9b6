// Servers start with the variables, files and start scripts of the published set-ups; a caller signs in and runs an instance.
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer, get } from 'node:http';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { freePorts } from '@grevy/test-support/network/free-port';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { OidcIssuer } from '@grevy/test-support/mocks/oidc-issuer';
import { whenReady, type RunningServer } from '@grevy/test-support/server/running-server';
import { LocalImage } from './local-image.js';
import {
  chartWithGateway,
  composeFull,
  composeSmall,
  unifiedChart,
  type Container,
  type Network,
} from './published-set-ups.js';

const MODEL = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="http://grevy.test">
  <process id="greet" isExecutable="true">
    <startEvent id="start" /><sequenceFlow id="flow" sourceRef="start" targetRef="end" /><endEvent id="end" />
  </process>
</definitions>`;
const LOOPBACK = '127.0.0.1';
const PATIENT = { timeout: 60_000, interval: 200 };

let issuer: OidcIssuer;
/** A mock of Elasticsearch, which accepts everything and notes the paths. */
const searchPaths: string[] = [];
const search = createServer((request, response) => {
  searchPaths.push(request.url ?? '');
  request.resume().on('end', () => response.end('{"acknowledged":true,"errors":false,"items":[]}'));
});

beforeAll(async () => {
  issuer = await OidcIssuer.start();
  await once(search.listen(0, LOOPBACK), 'listening');
});

afterAll(async () => {
  search.close().closeAllConnections();
  await issuer.stop();
});

async function localNetwork(containers: number): Promise<Network> {
  const free = await freePorts(containers * 4);
  const ports = (index: number) => {
    const [grpc, rest, management, internal] = free.slice(index * 4);
    return { grpc, rest, management, internal };
  };
  return {
    all: LOOPBACK,
    issuer: issuer.url,
    search: `http://${LOOPBACK}:${search.address().port}`,
    ports,
    host: () => LOOPBACK,
    moved: (index) => ({
      ZEEBE_BROKER_GATEWAY_NETWORK_HOST: LOOPBACK,
      ZEEBE_BROKER_GATEWAY_NETWORK_PORT: String(ports(index).grpc),
      GREVY_REST_HOST: LOOPBACK,
      SERVER_PORT: String(ports(index).rest),
      MANAGEMENT_SERVER_ADDRESS: LOOPBACK,
      MANAGEMENT_SERVER_PORT: String(ports(index).management),
    }),
  };
}

function startAll(containers: readonly Container[]): Promise<RunningServer[]> {
  return Promise.all(containers.map((container) => whenReady(new LocalImage(container).start())));
}

function call({ restAddress }: RunningServer, path: string, authorization?: string, body?: object) {
  const isJson = body !== undefined && !(body instanceof FormData);
  return fetch(`http://${restAddress}/v2${path}`, {
    method: body === undefined ? 'GET' : 'POST',
    headers: {
      ...(authorization && { authorization }),
      ...(isJson && { 'content-type': 'application/json' }),
    },
    body: isJson ? JSON.stringify(body) : body,
  });
}

async function runInstance(server: RunningServer, authorization?: string): Promise<void> {
  const form = new FormData();
  form.append('resources', new Blob([MODEL]), 'greet.bpmn');
  const statusOf = async (path: string, body: object) =>
    (await call(server, path, authorization, body)).status;
  await expect.poll(() => statusOf('/deployments', form), PATIENT).toBe(200);
  const instance = { processDefinitionId: 'greet', awaitCompletion: true };
  await expect.poll(() => statusOf('/process-instances', instance), PATIENT).toBe(200);
}

async function expectSignIn(server: RunningServer, authorization: string): Promise<void> {
  expect((await call(server, '/topology')).status).toBe(401);
  await runInstance(server, authorization);
}

async function expectHealthy({ managementAddress }: RunningServer, basePath = ''): Promise<void> {
  for (const group of ['startup', 'readiness', 'liveness', 'status']) {
    const statusOf = async () =>
      (await fetch(`http://${managementAddress}${basePath}/actuator/health/${group}`)).status;
    await expect.poll(statusOf, { ...PATIENT, message: group }).toBe(200);
  }
}

function statusUnderName({ restAddress }: RunningServer, host: string): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    const url = `http://${restAddress}/v2/topology`;
    get(url, { headers: { host } }, (response) => resolve(response.resume().statusCode)).on('error', reject);
  });
}

describe('a published set-up', () => {
  it('compose 8.9, small: is open to other containers, and restores its backup with ZEEBE_RESTORE', async () => {
    const [container] = composeSmall(await localNetwork(1), 'rdbms');
    const image = new LocalImage(container);
    const backups = {
      CAMUNDA_DATA_PRIMARYSTORAGE_BACKUP_STORE: 'FILESYSTEM',
      CAMUNDA_DATA_PRIMARYSTORAGE_BACKUP_FILESYSTEM_BASEPATH: join(image.root, 'backups'),
      MANAGEMENT_ENDPOINT_BACKUPS_ENABLED: 'true',
    };
    const server = await whenReady(image.start(backups));

    await runInstance(server);
    await expectHealthy(server);
    expect(server.output()).toMatch(/Starting Grevy \d+\.\d+/);
    expect(server.output()).toContain('Compatibility: 8.9 (started as camunda)');
    expect(server.output()).toContain(`Data directory: ${join(image.root, 'camunda/data')}`);
    expect(await statusUnderName(server, 'orchestration:8080')).toBe(200);
    expect(await statusUnderName(server, 'example.com')).toBe(403);

    const endpoint = `http://${server.managementAddress}/actuator/backups`;
    await fetch(endpoint, { method: 'POST', body: '{"backupId":7}' });
    await expect
      .poll(async () => (await (await fetch(`${endpoint}/7`)).json()).state, PATIENT)
      .toBe('COMPLETED');
    const other = new LocalImage(container);
    const restore = other.start({ ...backups, ZEEBE_RESTORE: 'true', ZEEBE_RESTORE_FROM_BACKUP_ID: '7' });
    expect(await once(restore, 'exit')).toEqual([0, null]);
    expect(existsSync(join(other.root, 'camunda/data/partitions/1'))).toBe(true);
  });

  it('compose 8.9, full: asks for a token, and exports records of 8.9', async () => {
    const [server] = await startAll(composeFull(await localNetwork(1)));

    await expectSignIn(server, `Bearer ${await issuer.token({ audience: 'orchestration-api' })}`);
    await expect
      .poll(() => searchPaths.join(), PATIENT)
      .toMatch(/_index_template\/zeebe-record_[\w-]+_8\.9\.0/);
  });

  it.skipIf(NATS_SERVER === undefined)(
    'chart 12, with one broker: its gateway asks for a token',
    async () => {
      const network = await localNetwork(2);
      const [, gateway] = await startAll(chartWithGateway(network, 1));

      expect(gateway.restAddress).toBe(`${LOOPBACK}:${network.ports(1).rest}`);
      await expectSignIn(gateway, `Bearer ${await issuer.token()}`);
      await expectHealthy(gateway);
    },
  );

  it.skipIf(NATS_SERVER === undefined)('chart 14: three brokers ask for a password', async () => {
    const [, , broker] = await startAll(unifiedChart(await localNetwork(3), 14));
    const demo = `Basic ${btoa('demo:demo')}`;

    await expectSignIn(broker, demo);
    await expectHealthy(broker, '/orchestration');
    const topology = await (await call(broker, '/topology', demo)).json();
    expect(topology).toMatchObject({ clusterSize: 3, partitionsCount: 3, replicationFactor: 3 });
    expect(topology.brokers[0].version).toBe('8.9.0');
  });
});
