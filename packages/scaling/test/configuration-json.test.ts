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

it('names a newer format', () => {
  expect(() => decodeConfiguration(JSON.stringify({ format: 4, configuration: FIRST }))).toThrow(
    'it has format 4, and this version reads up to 3',
  );
});

it.each([
  null,
  7,
  { format: '4', configuration: FIRST },
  { format: 1 },
  { format: 1, configuration: null },
  ...['version', 'brokers', 'partitions', 'routing'].map((field) => ({
    format: 1,
    configuration: { ...FIRST, [field]: undefined },
  })),
])('reports damage (%#)', (content) => {
  expect(() => decodeConfiguration(JSON.stringify(content))).toThrow('it is damaged');
});
