// Rows are inserted many at a time, and columns that they share are passed once.
import { makeKey } from '@grevy/protocol';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { RowTable } from '../src/storage/row-table.js';
import { connect } from '../src/storage/sqlite.js';

const USUAL = { name: 'usual', amount: null, anything: 0 };

function newTable() {
  const database = connect(':memory:', false);
  onTestFinished(() => database.close());
  database.exec(
    'CREATE TABLE things (key INTEGER PRIMARY KEY, name TEXT NOT NULL, amount INTEGER, anything)',
  );
  const table = new RowTable(
    database,
    { name: 'things', fixed: ['name'], changing: ['amount', 'anything'] },
    1,
  );
  return { table, stored: () => database.prepare('SELECT * FROM things ORDER BY key').all() };
}

const unusual = fc.record(
  {
    name: fc.constantFrom('', '7', "'); --", '注文'),
    amount: fc.constantFrom(0, -1, Number.MAX_SAFE_INTEGER),
    anything: fc.constantFrom(null, '0', 2 ** 45),
  },
  { requiredKeys: [] },
);
const transaction = fc.record({
  first: fc.nat(150),
  count: fc.nat(110),
  shared: unusual,
  exceptions: fc.array(fc.tuple(fc.nat(110), unusual), { maxLength: 2 }),
});

propertyTest(
  'stores new and replaced rows as they are, whichever columns they share',
  { quick: 10, full: 100 },
  async (numRuns) => {
    await fc.assert(
      fc.property(fc.array(transaction, { maxLength: 5 }), (transactions) => {
        const { table, stored } = newTable();
        const expected = new Map();
        for (const { first, count, shared, exceptions } of transactions) {
          for (let index = 0; index < count; index += 1) {
            const row = {
              key: makeKey(1, first + index),
              ...USUAL,
              ...shared,
              ...new Map(exceptions).get(index),
            };
            table.put(row);
            expected.set(row.key, row);
          }
          table.write();
          table.written(0);
        }
        expect(stored()).toEqual([...expected.values()].sort((a, b) => a.key - b.key));
      }),
      { numRuns },
    );
  },
);

it.each([1, 40])('fails instead of leaving out one of %i rows that violates a constraint', (count) => {
  const { table } = newTable();
  for (let index = 0; index < count; index += 1)
    table.put({ ...USUAL, key: makeKey(1, index), name: index === 0 ? null : 'fine' });
  expect(() => table.write()).toThrow('NOT NULL constraint failed: things.name');
});
