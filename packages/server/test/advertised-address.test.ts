// The address that the topology reports for a broker.
import { hostname } from 'node:os';
import { expect, test } from 'vitest';
import { loadConfiguration } from '../src/configuration/load-configuration.js';

const CLUSTER = {
  ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: '3',
  ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS: 'broker-0:26502',
};
const EXTERNAL_NATS = {
  GREVY_NATS_URL: 'nats://nats:4222',
  GREVY_NATS_SYSTEMUSER: 'sys',
  GREVY_NATS_SYSTEMPASSWORD: 'secret',
};

test.each([
  ['a single broker', {}, '0.0.0.0:26501'],
  ['a broker of a cluster', CLUSTER, `${hostname()}:26502`],
  ['one with a host', { ...CLUSTER, ZEEBE_BROKER_NETWORK_HOST: '10.0.0.7' }, '10.0.0.7:26502'],
  ['one with an offset', { ...CLUSTER, ZEEBE_BROKER_NETWORK_PORTOFFSET: '2' }, `${hostname()}:26522`],
  ['one with a name', { ...CLUSTER, ZEEBE_BROKER_NETWORK_ADVERTISEDHOST: 'grevy-1' }, 'grevy-1:26502'],
  [
    'one behind a NAT',
    {
      ...CLUSTER,
      ZEEBE_BROKER_NETWORK_INTERNALAPI_ADVERTISEDHOST: 'nat',
      ZEEBE_BROKER_NETWORK_INTERNALAPI_ADVERTISEDPORT: '7',
    },
    'nat:7',
  ],
  [
    'one whose settings name the address',
    {
      ...CLUSTER,
      ZEEBE_BROKER_NETWORK_COMMANDAPI_ADVERTISEDHOST: 'shown',
      ZEEBE_BROKER_NETWORK_COMMANDAPI_PORT: '26501',
    },
    'shown:26501',
  ],
  ['one with an external NATS', EXTERNAL_NATS, `${hostname()}:26500`],
])('%s', (_, environment, address) => {
  const { advertisedHost, advertisedPort } = loadConfiguration({ environment }).server;
  expect(`${advertisedHost}:${advertisedPort}`).toBe(address);
});
