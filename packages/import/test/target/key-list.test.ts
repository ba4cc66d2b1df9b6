// A bundle lists its hierarchies in any order, whereas the list of their keys searches by halving.
import { makeKey } from '@grevy/protocol';
import { expect, test } from 'vitest';
import { KeyList } from '../../src/target/check/key-list.js';

test('keys are found, and repeated ones named, in whatever order they were added', () => {
  // A prime step visits each number once, in no order, and more numbers than the first array holds.
  const keys = Array.from({ length: 3_000 }, (_, index) =>
    makeKey(1 + (index % 3), 2 * ((index * 1_237) % 3_000)),
  );
  const list = new KeyList();
  for (const key of keys) list.add(key);
  expect(keys.filter((key) => !list.has(key) || list.has(key + 1))).toEqual([]);
  expect(list.repeated()).toEqual([]);

  for (const key of [keys[2], keys[0], keys[2]]) list.add(key);
  expect(list.repeated()).toEqual([keys[0], keys[2]]);
  expect(keys.filter((key) => !list.has(key))).toEqual([]);
});
