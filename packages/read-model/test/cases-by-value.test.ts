// The search for parts of values: what matches, in which order and how far it reads, and what masks hide from it.
import { FULL_ACCESS, keyToText, listedTenants, makeKey } from '@grevy/protocol';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { MAX_QUICKLY_SEARCHED_CASES } from '../src/limits.js';
import { MaskedNames } from '../src/masking/masked-names.js';
import { plainValuesOf } from '../src/masking/plain-values.js';
import { cases } from '../src/queries/cases/cases.js';
import { LongSearch, quickly } from '../src/storage/long-search.js';
import { openDatabase } from '../src/storage/open-database.js';

const IBAN = 'DE89370400440532013000';

let database, lastKey;
beforeAll(() => {
  lastKey = makeKey(1, 1);
  database = openDatabase(':memory:');
  database.exec(`
    INSERT INTO processes VALUES (1, 'claim', 'a'), (2, 'claim', 'b');
    INSERT INTO definitions (key, process, version, resourceName, isDeleted) VALUES (1, 1, 1, '', 0), (2, 2, 1, '', 0)`);
});
beforeEach(() => database.exec('BEGIN'));
afterEach(() => database.exec('ROLLBACK'));
afterAll(() => database.close());

function insert(table, row) {
  const names = Object.keys(row);
  database
    .prepare(`INSERT INTO ${table} (${names}) VALUES (${names.map(() => '?')})`)
    .run(...Object.values(row));
  return row.key;
}

function set(instance, name, value, scope = null) {
  database.prepare('INSERT INTO names (name) SELECT ?1 WHERE ?1 NOT IN (SELECT name FROM names)').run(name);
  const { id } = database.prepare('SELECT id FROM names WHERE name = ?').get(name);
  const json = JSON.stringify(value).replaceAll('😀', '\\uD83D\\uDE00');
  const [key, isTruncated] = [++lastKey, Number(json.length > 8_191)];
  if (isTruncated) insert('largeValues', { key, value: json });
  const row = {
    key,
    instance,
    scope,
    name: id,
    value: json.slice(0, 8_191),
    isTruncated,
    changedMs: 0,
    since: 1,
  };
  return insert('variables', row);
}

/** Each instance is newer than the one before. */
function start(variables, columns = {}) {
  const row = { definition: 1, process: 1, startedMs: lastKey % 1e6, since: 1, state: 0, incidents: 0 };
  const key = insert('processInstances', { key: ++lastKey, ...row, ...columns });
  for (const [name, value] of Object.entries(variables)) set(key, name, value);
  return key;
}

const queryOf = (text, rest = {}) => ({
  kind: 'process-instances',
  filter: { kind: 'all', filters: [] },
  sort: [{ field: 'startDate', order: 'DESC' }],
  text,
  isInValues: true,
  limit: 1_000,
  ...rest,
});
const matchesOf = (text, rest) =>
  cases(database, queryOf(text, rest), FULL_ACCESS).items.flatMap(({ matches }) =>
    matches.map(({ name, text }) => `${name}: ${text}`),
  );

it.each([
  ...['müller', 'Muller', 'MÜLLER', 'mu\u0308ll', 'müller jörg', '"jörg müller"'].map((text) => [
    text,
    ['customer.name: Jörg Müller'],
  ]),
  ['zoë', ['customer.friends.name: Zoe\u0308 O’Łuk']],
  ["o'luk", ['customer.friends.name: Zoe\u0308 O’Łuk']],
  ['HAUPTSTRASSE', ['customer.street: Hauptstraße 1']],
  ['weiß', ['colour: WEISS']],
  ['иван', ['customer.friends: ИВАНОВ']],
  ['müller sofa', ['customer.name: Jörg Müller', 'items.what: sofa']],
  ['0440532', [`iban: ${IBAN}`]],
  // Punctuation around a word does not matter.
  ...['200.5', '12"'].map((text) => [text, ['items.amount: 1200.5']]),
  ...['50%', 'a_b', '3*4', 'c:\\tmp', '😀'].map((text) => [text, ['note: 50% a_b 3*4 12"\nc:\\tmp 😀']]),
  ['b-77', ['business ID: B-771']],
  ['xpres', ['tag: express']],
  ['needle', [`long: …${'x'.repeat(20)}needle${'y'.repeat(40)}…`]],
  ...['müller nobody', '"müller jörg"', 's%a', 's_fa', 's*a', ','].map((text) => [text, []]),
  // Names of variables and fields, the syntax of JSON and its escapes are no values.
  ...['customer', 'street', 'amount', '{', '":', 'nc:', '\\nc', 'ud83d', 'true', 'null'].map((text) => [
    text,
    [],
  ]),
])('finds %s', (text, matches) => {
  const friends = [{ name: 'Zoe\u0308 O’Łuk' }, 'ИВАНОВ'];
  start(
    {
      customer: { name: 'Jörg Müller', friends, street: 'Hauptstraße 1', isKnown: true, fax: null },
      items: [{ what: 'sofa', amount: 1200.5 }],
      colour: 'WEISS',
      iban: IBAN,
      note: '50% a_b 3*4 12"\nc:\\tmp 😀',
      long: `${'x'.repeat(9_000)}needle${'y'.repeat(100)}`,
    },
    { businessId: 'B-771', tags: '["web","express"]' },
  );
  start({ customer: { name: 'Somebody else' } });
  expect(matchesOf(text)).toEqual(matches);
});

it('goes by the current variables, and by the name that the list shows', () => {
  const instance = start({ shadowed: 'own' });
  const element = (state) =>
    insert('elementInstances', {
      ...{ key: ++lastKey, instance, element: 1, type: 1, startedMs: 1, since: 1 },
      ...{ state, incidents: 0, cardinality: 0 },
    });
  const [active, ended] = [element(0), element(1)];
  set(instance, 'local', 'alpha', active);
  set(instance, 'shadowed', 'beta', active);
  set(instance, 'outdated', 'gamma', ended);
  set(instance, 'taskContextDisplayName', 'delta', ended);
  expect(['alph', 'bet', 'gam', 'delt'].map((text) => matchesOf(text).length)).toEqual([1, 0, 0, 1]);

  // A local display name counts only while the instance is listed under it.
  set(instance, 'taskContextDisplayName', 'epsilon', ended);
  expect(matchesOf('epsil')).toEqual([]);
  set(instance, 'taskContextDisplayName', 'zeta');
  expect(['delt', 'zet'].map((text) => matchesOf(text).length)).toEqual([0, 1]);
});

it('reads running instances before ended ones, the newest first, and says how far it has come', () => {
  const variables = { name: 'Müller' };
  const [oldest, ended, foreign, endedEarlier] = [
    start(variables),
    start(variables, { state: 1, endedMs: 9 }),
    start(variables, { definition: 2, process: 2 }),
    start(variables, { state: 1, endedMs: 8 }),
  ].map(keyToText);
  const search = (rest, maxSearched, access = FULL_ACCESS) => {
    const found = cases(database, queryOf('mull', { ...rest, maxSearched }), access);
    return [found.items.map(({ key }) => key), found.searchedInstances, found.isComplete];
  };
  expect(search({}, 4)).toEqual([[foreign, oldest, ended, endedEarlier], 4, true]);
  expect(search({}, 3)).toEqual([[foreign, oldest, ended], 3, false]);
  expect(search({}, 2)).toEqual([[foreign, oldest], 2, false]);
  expect(search({ limit: 1 })).toEqual([[foreign], 1, false]);
  expect(search({}, 4, { ...FULL_ACCESS, tenants: listedTenants(['b']) })).toEqual([[foreign], 1, true]);
});

it(
  'leaves the quick thread before it reads the values of many instances, and reads each of them once',
  { tags: 'long' },
  () => {
    const COUNT = MAX_QUICKLY_SEARCHED_CASES + 2;
    const oldest = start({ name: 'Müller' }, { startedMs: 0 });
    database.exec(`WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n + 1 < ${COUNT})
    INSERT INTO processInstances (key, definition, process, startedMs, since, state, incidents)
    SELECT ${makeKey(2, 1)} + n, 1, 1, n, 1, 0, 0 FROM numbers`);
    const search = () => cases(database, queryOf('mull'), FULL_ACCESS);
    expect(() => quickly(search)).toThrow(LongSearch);
    expect(search()).toMatchObject({
      items: [{ key: keyToText(oldest) }],
      searchedInstances: COUNT,
      isComplete: true,
    });
  },
);

it(
  'answers a word in a masked variable, field or copy exactly as one that is nowhere',
  { tags: 'long' },
  () => {
    const caller = start({
      IBAN,
      customer: { name: 'Müller', bank: { iban: 'Dresden 4711' } },
      copy: `to ${IBAN}`,
    });
    start({ account: IBAN, long: `${'x'.repeat(9_000)} Dresden 4711` }, { parent: caller, root: caller });
    const corrected = start({ sent: 'FR7630006000011234567890189' });
    const former = {
      since: 0,
      changedMs: 0,
      value: '{"iban":"FR7630006000011234567890189"}',
      isTruncated: 0,
    };
    insert('formerValues', { variable: set(corrected, 'payee', 'nobody'), ...former });
    const masked = { maskedVariables: ['iba*'] };
    const answerTo = (text, limit) => cases(database, queryOf(text, { ...masked, limit }), FULL_ACCESS);
    for (const text of ['0440532', '4711', 'den', 'müller 4711', 'müller 0440532', 'fr76']) {
      expect(matchesOf(text)).not.toEqual([]);
      for (const limit of [0, 10]) expect(answerTo(text, limit)).toEqual(answerTo('nowhere', limit));
    }
    expect(matchesOf('müller', masked)).toEqual(['customer.name: Müller']);
  },
);

tableTest([true, false])(
  'reads two more rows for each match with masks, in batches (in values: %s)',
  (isInValues) => {
    const MATCHES = 200;
    for (let n = 0; n < MATCHES; n += 1) {
      const others = { items: [{ amount: n }], address: { city: 'Köln' }, cause: 'water', amount: n };
      start({ taskContextDisplayName: `Claim ${n}`, customer: { iban: `${IBAN}${n}` }, ...others });
    }
    const readsOf = (maskedVariables) => {
      const reads = { statements: 0, rows: 0 };
      const counting =
        (statement, method) =>
        (...parameters) => {
          const result = statement[method](...parameters);
          reads.statements += 1;
          reads.rows +=
            result?.jsonRows === undefined ? [result].flat().length : JSON.parse(result.jsonRows).length;
          return result;
        };
      const prepare = (sql) => {
        const statement = database.prepare(sql);
        return { get: counting(statement, 'get'), all: counting(statement, 'all') };
      };
      const query = queryOf('claim', { isInValues, maskedVariables });
      expect(cases({ prepare }, query, FULL_ACCESS).items).toHaveLength(MATCHES);
      return reads;
    };
    const [bare, masked] = [readsOf([]), readsOf(['iban'])];
    // The instance with its caller, the value with the masked field, and the names of the variables.
    expect(masked.rows - bare.rows).toBeLessThanOrEqual(2 * MATCHES + 10);
    expect(masked.statements - bare.statements).toBeLessThanOrEqual(10);
  },
);

it.each(['iban', 'I*N', 'a|b', '*', 'bank-konto', 'größe'])(
  'finds the values of the mask %s with the pattern that a query carries, also behind an escaped name',
  (mask) => {
    const name = mask.replace('*', 'ba');
    const key = start({ [name]: 'own', nested: { [name]: 'field' }, escaped: {}, other: 'x' });
    const escaped = `\\u${name.charCodeAt(0).toString(16).padStart(4, '0')}${name.slice(1)}`;
    database.prepare("UPDATE variables SET value = ? WHERE value = '{}'").run(`{"${escaped}":"escaped"}`);
    const values = plainValuesOf(database, MaskedNames.ofPattern(new MaskedNames([mask]).pattern.source), [
      key,
    ]);
    expect(values.get(key).join()).toMatch(/"own".*"field".*"escaped"/);
    expect(values.get(key).includes('"x"')).toBe(mask === '*');
  },
);

it('reads the running instances in the order of an index, without sorting them all', () => {
  const plans = [];
  const prepare = (sql) => {
    const unbound = Array.from(sql.matchAll(/\?/g), () => 0);
    if (sql.includes('startedMs DESC'))
      plans.push(...database.prepare(`EXPLAIN QUERY PLAN ${sql}`).all(...unbound));
    return database.prepare(sql);
  };
  const filter = { kind: 'field', field: 'endDate', comparison: { operator: '$exists', value: false } };
  cases(
    { prepare },
    queryOf('', { filter, isInValues: false, sort: [{ field: 'startDate', order: 'DESC' }] }),
    FULL_ACCESS,
  );
  const details = plans.map(({ detail }) => detail).join('\n');
  expect(details).toContain('runningInstancesByStart');
  expect(details).not.toContain('TEMP B-TREE');
});
