// The formats of the stored configuration. A release refuses a format whose meaning it would ignore.
import { expect, it } from 'vitest';
import { decodeConfiguration, encodeConfiguration, initialConfiguration } from '../src/index.js';

const FIRST = initialConfiguration('c', { clusterSize: 1, partitionsCount: 1, replicationFactor: 1 });

it.each([
  [1, undefined],
  [1, { id: 'a', isCopy: false }],
  [2, { id: 'a', isCopy: true }],
  [3, { id: 'a', isCopy: true, isIsolated: true, restoredAt: 1 }],
  [3, { id: 'a', isCopy: false, isIsolated: true, restoredAt: 1 }],
])('reads and writes format %i for the restore %j', (format, restore) => {
  const configuration = { ...FIRST, restore };
  const text = JSON.stringify({ format, configuration });
  expect([encodeConfiguration(configuration), decodeConfiguration(text)]).toEqual([text, configuration]);
});
