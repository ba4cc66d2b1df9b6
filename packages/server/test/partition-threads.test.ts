// The setting for the threads of partitions reaches the broker.
import { readConfiguration } from '@grevy/configuration';
import { expect, it } from 'vitest';
import { brokerOptions } from '../src/configuration/broker-options.js';

function maxThreadsWith(environment: Readonly<Record<string, string>>): number | undefined {
  return brokerOptions(readConfiguration({ environment }).configuration).maxThreads;
}

it('given a number of threads, then the broker gets it; else it chooses itself', () => {
  expect(maxThreadsWith({ GREVY_BROKER_PARTITIONTHREADS: '3' })).toBe(3);
  expect(maxThreadsWith({})).toBeUndefined();
});

it('given no thread at all, then the error names the setting', () => {
  expect(() => maxThreadsWith({ GREVY_BROKER_PARTITIONTHREADS: '0' })).toThrow(/partitionThreads/i);
});
