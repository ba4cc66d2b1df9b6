// Identifiers that were read before are found again; none may be taken for another one.
import { expect, it } from 'vitest';
import { BatchReader } from '../src/codec/batch-reader.js';
import { BatchWriter } from '../src/codec/batch-writer.js';

function readBack(identifier: string): string {
  const writer = new BatchWriter();
  writer.writeIdentifier(identifier);
  return new BatchReader(writer.bytes()).readIdentifier();
}

it('given more identifiers than are remembered, each in a batch of its own, then each is read as it was', () => {
  // 'Aa' and 'BB' have the same hash.
  const alike = ['Aa', 'BB', 'Aa', '\u0000', '\u0000\u0000', 'prüfen', 'x'.repeat(64), 'x'.repeat(65)];
  const many = Array.from({ length: 5_000 }, (_, number) => `task-${number}`);
  const identifiers = [...alike, ...many, ...many, ...alike];

  expect(identifiers.map(readBack)).toEqual(identifiers);
});
