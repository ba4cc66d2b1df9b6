// The query for the names of cases: its limits, what the caller may see, and several read models.
import { FULL_ACCESS, keyToText, listedTenants, makeKey } from '@grevy/protocol';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { cases, CASES } from '../src/queries/cases/cases.js';
import { readingAtMost } from '../src/storage/long-search.js';
import { openDatabase } from '../src/storage/open-database.js';

const INSTANCES = 5_000;
const keyOf = (n) => keyToText(makeKey(1, 4 * n + 4));

let database;
beforeAll(() => {
  database = openDatabase(':memory:');
  database.exec(`
    INSERT INTO processes VALUES (1, 'claim', 'a'), (2, 'claim', 'b');
    INSERT INTO definitions (key, process, version, resourceName, isDeleted) VALUES (1, 1, 1, '', 0), (2, 2, 1, '', 0);
    INSERT INTO names VALUES (1, 'taskContextDisplayName'), (2, 'claimId'), (3, 'apiKey');
    WITH RECURSIVE numbers (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM numbers WHERE n + 1 < ${INSTANCES})
    INSERT INTO processInstances (key, definition, process, startedMs, since, state, incidents)
      SELECT ${makeKey(1, 4)} + 4 * n, 1 + n % 2, 1 + n % 2, n + 1, 1, 1, 0 FROM numbers;
    INSERT INTO variables (key, instance, name, value, isTruncated, changedMs, since)
      SELECT key + 1, key, 2, '"C-' || (startedMs - 1) || '"', 0, 0, 1 FROM processInstances;
    INSERT INTO variables (key, instance, scope, name, value, isTruncated, changedMs, since)
      SELECT key + 2, key, iif(startedMs = 4999, key + 3, NULL), 1, '"Ana Souza secret"', 0, 0, 1 FROM processInstances
      WHERE startedMs IN (1, 4999, 5000);
    INSERT INTO variables (key, instance, name, value, isTruncated, changedMs, since)
      SELECT key + 3, key, 3, '"secret"', 0, 0, 1 FROM processInstances WHERE startedMs = 5000`);
});
afterAll(() => database.close());

const queryOf = (text, rest = {}) => ({
  kind: 'process-instances',
  filter: { kind: 'all', filters: [] },
  sort: [{ field: 'startDate', order: 'DESC' }],
  text,
  limit: 10,
  ...rest,
});
const keysIn = ({ items, isComplete }) => [items.map(({ key }) => key), isComplete];

it(
  'finds the cases with the words, the newest first, among those that the caller may see',
  { tags: 'long' },
  () => {
    expect(keysIn(cases(database, queryOf('SOUZA ana'), FULL_ACCESS))).toEqual([
      [4999, 4998, 0].map(keyOf),
      true,
    ]);
    const ofTenant = { ...FULL_ACCESS, tenants: listedTenants(['b']) };
    expect(keysIn(cases(database, queryOf('souza'), ofTenant))).toEqual([[keyOf(4999)], true]);
  },
);

it('does not find a case by a variable that does not name it', { tags: 'long' }, () => {
  expect(cases(database, queryOf('c-4999'), FULL_ACCESS).items).toEqual([]);
});

it('reads only the newest instances, and says so', () => {
  const found = readingAtMost(2_000, () =>
    cases(database, queryOf('souza', { maxSearched: 100 }), FULL_ACCESS),
  );
  expect(keysIn(found)).toEqual([[4999, 4998].map(keyOf), false]);
  expect(keysIn(cases(database, queryOf('souza', { limit: 2 }), FULL_ACCESS))).toEqual(keysIn(found));
});

it(
  'names a case by the next source if the first one is masked, or repeats a masked value',
  { tags: 'long' },
  () => {
    const masked = (text, maskedVariables) =>
      cases(database, queryOf(text, { maskedVariables }), FULL_ACCESS);
    expect(keysIn(masked('secret', ['apiKey']))).toEqual([[4998, 0].map(keyOf), true]);
    expect(masked('c-4999', ['apiKey']).items).toEqual([{ key: keyOf(4999), caseName: 'C-4999' }]);
    expect(masked('c-4', ['claim*'])).toEqual({ items: [], isComplete: true });
  },
);

it('names a called instance after its root', () => {
  database.exec(`BEGIN; UPDATE processInstances SET root = ${makeKey(1, 4)} WHERE startedMs = 4002`);
  const [{ caseName }] = cases(database, queryOf('c-4001'), FULL_ACCESS).items;
  database.exec('ROLLBACK');
  expect(caseName).toBe('Ana Souza secret');
});

it('takes the matches of several read models in turns', async () => {
  const shard = (...keys) => ({ items: keys.map((key) => ({ key, caseName: key })), isComplete: true });
  const shards = { askAll: async () => [shard('a1', 'a2', 'a3'), shard('b1')] };
  expect(keysIn(await CASES.merge(queryOf('', { limit: 3 }), shards))).toEqual([['a1', 'b1', 'a2'], false]);
  expect(keysIn(await CASES.merge(queryOf(''), shards))).toEqual([['a1', 'b1', 'a2', 'a3'], true]);
});

it('finds a case by a name that is stored with escapes', { tags: 'long' }, () => {
  database.exec(
    `SAVEPOINT named; UPDATE variables SET value = '"Ren\\u00e9e \\"Bo\\""' WHERE instance = ${makeKey(1, 4)} AND name = 1`,
  );
  const found = cases(database, queryOf('renée'), FULL_ACCESS);
  database.exec('ROLLBACK TO named; RELEASE named');
  expect(found.items).toMatchObject([{ key: keyOf(0), caseName: 'Renée "Bo"' }]);
});
