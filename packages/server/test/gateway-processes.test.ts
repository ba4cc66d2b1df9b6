// How many gateways a server has when nobody says it, and what each of them may hold.
import { readConfiguration } from '@grevy/configuration';
import { DEFAULT_SETTINGS } from '@grevy/gateway';
import { describe, expect, it } from 'vitest';
import { gatewayProcesses } from '../src/configuration/gateway-processes.js';
import { shareOf } from '../src/gateways/share-of-limits.js';

function processesOn(cores: number, environment: Readonly<Record<string, string>> = {}): number {
  return gatewayProcesses(readConfiguration({ environment }).configuration, cores);
}

describe('the number of gateways', () => {
  const PARTITIONS = 'ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT';

  it.each([
    { what: 'a single partition', cores: 64, environment: {}, expected: 1 },
    { what: 'two cores', cores: 2, environment: { [PARTITIONS]: '12' }, expected: 1 },
    { what: 'eight cores', cores: 8, environment: { [PARTITIONS]: '12' }, expected: 2 },
    { what: 'no more than partitions', cores: 64, environment: { [PARTITIONS]: '3' }, expected: 3 },
    { what: 'no more than four', cores: 64, environment: { [PARTITIONS]: '12' }, expected: 4 },
    { what: 'a gateway alone', cores: 8, environment: { ZEEBE_STANDALONE_GATEWAY: 'true' }, expected: 2 },
    {
      what: 'clients who use other gateways',
      cores: 64,
      environment: { [PARTITIONS]: '12', ZEEBE_BROKER_GATEWAY_ENABLE: 'false' },
      expected: 1,
    },
    { what: 'a setting', cores: 2, environment: { GREVY_GATEWAY_PROCESSES: '3' }, expected: 3 },
    {
      what: 'what tunes a Java virtual machine',
      cores: 2,
      environment: { ZEEBE_GATEWAY_THREADS_MANAGEMENTTHREADS: '8' },
      expected: 1,
    },
  ])('is $expected with $what', ({ cores, environment, expected }) => {
    expect(processesOn(cores, environment)).toBe(expected);
  });
});

describe('the limits of memory', () => {
  it('are shared, but leave room for one message', () => {
    const connections = { ...DEFAULT_SETTINGS.connections, maxRequestBytes: 100, maxUnreadResponseBytes: 20 };

    expect(shareOf({ connections, maxMessageSizeBytes: 10 }, 4)).toEqual({
      ...connections,
      maxRequestBytes: 25,
      maxUnreadResponseBytes: 10,
    });
  });
});
