// The setting for the threads of partitions reaches the broker.
import { readConfiguration } from '@grevy/configuration';
import { expect, it } from 'vitest';
import { brokerOptions } from '../src/configuration/broker-options.js';

function maxThreadsWith(environment: Readonly<Record<string, string>>): number | undefined {
  return brokerOptions(readConfiguration({ environment }).configuration).maxThreads;
}

it('given a number of threads, then the broker gets it; else it chooses itself', () => {
  expect(maxThreadsWith({ GREVY_BROKER_PARTITIONTHREADS: '3' })).toBe(3);
  expect(maxThreadsWith({ GREVY_BROKER_PARTITIONTHREADS: '0' })).toBe(0);
  expect(maxThreadsWith({})).toBeUndefined();
});

it('given fewer threads than none, then the error names the setting', () => {
  expect(() => maxThreadsWith({ GREVY_BROKER_PARTITIONTHREADS: '-1' })).toThrow(/partitionThreads/i);
});
