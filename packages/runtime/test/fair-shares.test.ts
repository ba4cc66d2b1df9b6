import { expect, it } from 'vitest';
import { BoundedMap } from '../src/bounded-map.js';
import { FairQueue } from '../src/fair-queue.js';
import { MAX_MAP_KEYS_LENGTH } from '../src/limits.js';
import { FairBudget } from '../src/memory/index.js';

const MB = 2 ** 20;

it('lets tenants take turns, and the users within each tenant', () => {
  const queue = new FairQueue<string>();
  const items = ['a ann 1', 'a ann 2', 'a bob 1', 'a cem 1', 'b dan 1', 'b dan 2'];
  for (const item of items) queue.add(item.split(' ', 2), item);

  expect(items.map(() => queue.take())).toEqual([
    'a ann 1',
    'b dan 1',
    'a bob 1',
    'b dan 2',
    'a cem 1',
    'a ann 2',
  ]);
});

it('leaves memory to other owners and to small requests, and takes it back only once', () => {
  const budget = new FairBudget(16 * MB);
  const fill = (owner: string) =>
    Array.from({ length: 20 }, () => budget.reserve([owner])).filter(({ grow }) => grow(MB));

  const held = [fill('ann'), fill('bob')];
  expect(held.map(({ length }) => length)).toEqual([8, 4]);
  expect(budget.reserve(['ann']).grow(1_000)).toBe(true);

  for (const { release } of [...held, ...held].flat()) release();
  expect(held[0][0].grow(1)).toBe(false);
  expect(fill('ann')).toHaveLength(8);
});

it('forgets the oldest entries of a map whose keys are too long together', () => {
  const map = new BoundedMap<string, string>(100);
  for (const letter of 'abcc') map.set(letter.repeat(MAX_MAP_KEYS_LENGTH / 2), letter);

  expect([...map.values()]).toEqual(['b', 'c']);
});

it('keeps the bound of a map whose entries are inserted on demand', () => {
  const map = new BoundedMap<string, string>(2);
  for (const letter of 'abb') map.getOrInsert(letter, `${letter}${map.size}`);

  expect(map.getOrInsertComputed('c', (key) => key.toUpperCase())).toBe('C');
  expect([...map.values()]).toEqual(['b1', 'C']);
});
