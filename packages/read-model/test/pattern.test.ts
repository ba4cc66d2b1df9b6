// SQLite matches the pattern of a `$like` on short values, and our own function on long ones.
import { afterAll, expect, it } from 'vitest';
import { MAX_GLOB_STEPS } from '../src/limits.js';
import { patternCondition } from '../src/search/pattern.js';
import { openDatabase } from '../src/storage/open-database.js';

const database = openDatabase(':memory:');
afterAll(() => database.close());

it.each([
  ['x*order', 'order', 'orders'],
  ['*order', 'order', 'ORDER'],
  ['*J?rg', 'Jörg', 'Joerg'],
  ['*[1]', '[1]', '1'],
  ['*a\\*b', 'a*b', 'a-b'],
  ['*why\\?', 'why?', 'why!'],
])('%s matches the ending %s but not %s, however long the value is', (pattern, ...endings) => {
  const { sql, parameters } = patternCondition('value', pattern);
  const query = database.prepare(`SELECT ${sql} AS matches FROM (SELECT ? AS value)`);
  for (const start of ['x', 'x'.repeat(MAX_GLOB_STEPS)])
    expect(endings.map((ending) => query.get(...parameters, start + ending).matches)).toEqual([1, 0]);
});
