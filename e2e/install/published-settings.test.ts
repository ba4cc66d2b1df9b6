// What the loader makes of each published set-up, with its own hosts and ports.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { loadConfiguration } from '../../packages/server/src/configuration/load-configuration.js';
import { openToOthers } from '../../packages/server/src/open-to-others.js';
import {
  chartWithGateway,
  composeCore,
  composeFull,
  composeSmall,
  composeWithIdentity,
  unifiedChart,
  type Container,
  type Network,
} from './published-set-ups.js';

const root = mkdtempSync(join(tmpdir(), 'grevy-set-ups-'));
afterAll(() => rmSync(root, { recursive: true }));

const network: Network = {
  all: '0.0.0.0',
  issuer: 'http://keycloak:18080/auth/realms/camunda-platform',
  search: 'http://elasticsearch:9200',
  ports: () => ({ grpc: 26500, rest: 8080, management: 9600, internal: 26502 }),
  host: (index) => `camunda-zeebe-${index}.camunda-zeebe`,
  moved: () => ({}),
};

/** With the variables that the start scripts add for the last of three brokers. */
function load({ layout, environment, file: text = '', script }: Container) {
  const file = join(root, 'application.yaml');
  writeFileSync(file, text);
  const nodeId = layout === 'camunda' ? 'VALUES_ORCHESTRATION_NODE_ID' : 'ZEEBE_BROKER_CLUSTER_NODEID';
  const added = {
    ...(script === undefined ? {} : { [nodeId]: '2' }),
    ...(layout === 'camunda' ? { GREVY_CAMUNDAHOME: join(root, 'camunda') } : {}),
  };
  return loadConfiguration({ file, environment: { ...environment, ...added }, isContainer: true });
}

it.each([
  ['compose 8.6 and 8.7, small', composeCore(network)[0], '127.0.0.1', 'open', ['elasticsearch']],
  [
    'compose 8.6 and 8.7, full',
    composeWithIdentity(network, 'none')[0],
    '127.0.0.1',
    'open',
    ['elasticsearch'],
  ],
  [
    'the same with tokens',
    composeWithIdentity(network, 'identity')[0],
    '0.0.0.0',
    'protected',
    ['elasticsearch'],
  ],
  ['compose 8.8, small', composeSmall(network, 'elasticsearch')[0], '0.0.0.0', 'open', []],
  ['compose 8.9, small', composeSmall(network, 'rdbms')[0], '0.0.0.0', 'open', []],
  ['compose 8.8 and 8.9, full', composeFull(network)[0], '0.0.0.0', 'protected', ['elasticsearch']],
  ['charts 11 and 12, broker', chartWithGateway(network, 3)[2], '127.0.0.1', 'open', ['elasticsearch']],
  ['charts 11 and 12, gateway', chartWithGateway(network, 3)[3], '0.0.0.0', 'protected', []],
  ['chart 13', unifiedChart(network, 13)[2], '0.0.0.0', 'protected', []],
  ['chart 14', unifiedChart(network, 14)[2], '0.0.0.0', 'protected', []],
])('loads %s', (_, container, restHost, api, exporters) => {
  const { server, compatibility } = load(container);

  expect(compatibility.version).toBe('8.9');
  expect(server).toMatchObject({
    managementHost: '0.0.0.0',
    managementPort: 9600,
    rest: { host: restHost, port: 8080 },
  });
  expect(server.exporters.map(({ id }) => id)).toEqual(exporters);
  expect(openToOthers({ ...server, host: '0.0.0.0' }) === undefined ? 'protected' : 'open').toBe(api);
});

it.each([
  ['charts 11 and 12', chartWithGateway(network, 3)[2]],
  ['chart 13', unifiedChart(network, 13)[2]],
  ['chart 14', unifiedChart(network, 14)[2]],
])('forms the cluster of %s', (_, container) => {
  expect(load(container).server.cluster.settings).toMatchObject({
    nodeId: 2,
    clusterSize: 3,
    partitionsCount: 3,
    replicationFactor: 3,
    clusterName: 'camunda-zeebe',
    initialContactPoints: [0, 1, 2].map((index) => `${network.host(index)}:26502`),
    internalApi: { advertised: `${network.host(2)}:26502` },
  });
});
