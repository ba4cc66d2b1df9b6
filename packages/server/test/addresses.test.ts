// Where the server listens, and what the topology says about it.
import { describe, expect, it } from 'vitest';
import { loadConfiguration } from '../src/configuration/load-configuration.js';

describe('the management endpoints', () => {
  it.each([
    ['nothing', {}, {}, '0.0.0.0'],
    [
      'hosts of broker and gateway',
      { ZEEBE_BROKER_NETWORK_HOST: 'a', ZEEBE_GATEWAY_NETWORK_HOST: 'b' },
      {},
      '0.0.0.0',
    ],
    ['the flag', {}, { '--host': '127.0.0.1' }, '127.0.0.1'],
    ['the flag and an address', { SERVER_ADDRESS: '::1' }, { '--host': '0.0.0.0' }, '::1'],
  ])('given %s, then they listen where they should', (_given, environment, flags, host) => {
    expect(loadConfiguration({ environment, flags }).server.managementHost).toBe(host);
  });
});

describe('the gateway', () => {
  it.each([
    [{}, '0.0.0.0', 26500],
    [{ ZEEBE_BROKER_NETWORK_HOST: 'a', ZEEBE_BROKER_NETWORK_PORTOFFSET: '2' }, 'a', 26520],
    [{ ZEEBE_BROKER_NETWORK_HOST: 'a', ZEEBE_BROKER_GATEWAY_NETWORK_HOST: 'b' }, 'b', 26500],
    [{ ZEEBE_GATEWAY_NETWORK_HOST: 'c', ZEEBE_GATEWAY_NETWORK_PORT: '1' }, 'c', 1],
  ])('given %o, then it listens at %s:%d', (environment, host, port) => {
    expect(loadConfiguration({ environment }).server).toMatchObject({ host, port });
  });
});

describe('the port between brokers', () => {
  const hostsOf = (environment: Record<string, string>, host?: string) => {
    const flags = host === undefined ? {} : { '--host': host };
    const load = (more: Record<string, string>) =>
      loadConfiguration({ environment: { ...environment, ...more }, flags });
    return {
      broker: load({ ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: '3' }).server.cluster?.settings.internalApi.host,
      gateway: load({ ZEEBE_STANDALONE_GATEWAY: 'true' }).standaloneGateway?.internalApi.host,
    };
  };

  it.each([
    [{}, undefined, '0.0.0.0'],
    [{}, '127.0.0.1', '127.0.0.1'],
    [{ ZEEBE_BROKER_NETWORK_HOST: '0.0.0.0' }, '127.0.0.1', '127.0.0.1'],
    [{ ZEEBE_BROKER_NETWORK_HOST: '10.0.0.5' }, '0.0.0.0', '10.0.0.5'],
    [{ ZEEBE_GATEWAY_NETWORK_HOST: '127.0.0.1' }, undefined, '0.0.0.0'],
    [{ ZEEBE_BROKER_NETWORK_INTERNALAPI_HOST: '::', ZEEBE_GATEWAY_CLUSTER_HOST: '::' }, '127.0.0.1', '::'],
  ])('given %o and --host %s, then brokers and gateways listen on %s', (environment, flag, host) => {
    expect(hostsOf(environment, flag)).toEqual({ broker: host, gateway: host });
  });
});
