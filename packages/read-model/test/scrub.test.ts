// The scrub reads each page once, continues at any of its positions, and finds damage while the file is being written.
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { KEYS_PER_SCRUB_BUCKET, SCRUBBED_ENTRIES_PER_STEP, SCRUBBED_ROWS_PER_STEP } from '../src/limits.js';
import { BucketSums } from '../src/scrub/bucket-sums.js';
import { IndexScan } from '../src/scrub/index-scan.js';
import { ScrubPass } from '../src/scrub/scrub-pass.js';
import { TableScan } from '../src/scrub/table-scan.js';
import { findDifferingIndex } from '../src/storage/index-digests.js';
import { openDatabase, openForReading, withDatabase } from '../src/storage/open-database.js';
import { storedMembers } from '../src/storage/variables/stored-document.js';

const VARIABLES = 2 * SCRUBBED_ENTRIES_PER_STEP + 1;

const tablesOf = (database) =>
  database
    .prepare("SELECT name FROM sqlite_master WHERE type = 'table'")
    .all()
    .map(({ name }) => name);

const planOf = (database, sql) =>
  database
    .prepare(`EXPLAIN QUERY PLAN ${sql}`)
    .all()
    .map(({ detail }) => detail);

function opened(open = openDatabase, file = ':memory:') {
  const database = open(file);
  onTestFinished(() => database.close());
  return database;
}

/** @param next gives the pass for the next step; the default goes on with the same one */
function scrub(database, next = (pass) => pass) {
  const total = { rows: 0, scannedRows: 0, indexEntries: 0 };
  for (let pass = new ScrubPass(database), done; (done = pass.step()); pass = next(pass))
    for (const unit of Object.keys(total)) total[unit] += done[unit] ?? 0;
  return total;
}

const restarted = (database) => (pass) => new ScrubPass(database, pass.position);

/** The keys have gaps, and the values are in another order than the keys. */
function addVariables(database) {
  database.exec(`WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${VARIABLES})
    INSERT INTO variables (key, instance, name, value, isTruncated, changedMs, since)
    SELECT 10 * i, i / 5, i % 2, iif(i = 4321, '"precious"', '"a' || char(0) || (i * 7919 % 5003) || '"'), 0, 0, 0 FROM n`);
}

describe('the plans', () => {
  it('seek each row by its whole key in every index, so that the cost of lookups is linear', () => {
    const database = opened();
    for (const table of tablesOf(database)) {
      const rows = new TableScan(database, table);
      const isSeek = (step) => step.includes('rowid') || rows.key.every((key) => step.includes(`${key}=?`));
      const steps = planOf(
        database,
        rows.query(
          rows.key.map(() => 1),
          true,
        ),
      );
      const others = steps.filter(
        (step) => !/SUBQUERY|SEARCH scrubbed|\(subquery/.test(step) && !isSeek(step),
      );
      expect(others, table).toEqual([]);
    }
  });

  it('continue in each index with a seek by every term', () => {
    const database = opened();
    for (const table of tablesOf(database)) {
      const { key, indexes, hasBuckets } = new TableScan(database, table);
      for (const index of hasBuckets ? indexes : []) {
        const query = new IndexScan(database, table, key, index).query('1', Array(20).fill(1));
        const reads = planOf(database, query).filter((step) => step.includes(` ${table} `));
        const boundTerms = reads.map((step) => step.split('?').length - 1);
        for (const [place, bound] of boundTerms.entries())
          expect(bound, `${index.name}: ${reads[place]}`).toBeGreaterThanOrEqual(reads.length - place);
      }
    }
  });
});

describe('the sums of the buckets', () => {
  const joined = (...entries) => Buffer.from(entries.join('\xff'), 'latin1');

  it('cancel each other in any order, also after they were stored', () => {
    const sums = new BucketSums([]);
    sums.add(joined('1,a', '90000,b', '2,c'), 1);
    const restored = new BucketSums(JSON.parse(JSON.stringify(sums)));
    restored.add(joined('2,c', '1,a'), -1);
    restored.add(joined('90000,b'), -1);
    expect(restored.differing).toEqual([]);
  });

  it('name the buckets whose entries differ, the highest first', () => {
    const keys = [KEYS_PER_SCRUB_BUCKET - 1, 90_909, -1];
    const sums = new BucketSums([]);
    sums.add(joined(...keys.map((key) => `${key},a`)), 1);
    sums.add(joined(...keys.map((key) => `${key},b`)), -1);
    expect(sums.differing).toEqual([90_909 - (90_909 % KEYS_PER_SCRUB_BUCKET), 0, -KEYS_PER_SCRUB_BUCKET]);
  });
});

it('looks no row up in a file that nobody writes, and reads no more after restarts', { tags: 'long' }, () => {
  const database = opened();
  addVariables(database);
  const expected = { rows: 0, scannedRows: VARIABLES, indexEntries: 2 * VARIABLES };
  expect(scrub(database)).toEqual(expected);
  expect(scrub(database, restarted(database))).toEqual(expected);
});

it('looks up only the rows near those that are written meanwhile, and reports no damage', () => {
  const database = opened();
  addVariables(database);
  const { rows } = scrub(database, (pass) => {
    database.exec(`UPDATE variables SET value = random() WHERE key = 20000;
      DELETE FROM variables WHERE key = (SELECT min(key) FROM variables)`);
    return pass;
  });
  expect(rows).toBeGreaterThan(0);
  expect(rows).toBeLessThanOrEqual(2 * (KEYS_PER_SCRUB_BUCKET / 10 + SCRUBBED_ROWS_PER_STEP));
});

it.each(['indexOf', 'lastIndexOf'])(
  'finds a flipped bit despite writes and restarts (%s)',
  { tags: 'long' },
  (find) => {
    const directory = mkdtempSync(join(tmpdir(), 'read-model-scrub-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const file = join(directory, 'read-model.db');
    withDatabase(file, (database) => {
      addVariables(database);
      database.exec('PRAGMA wal_checkpoint(TRUNCATE)');
    });
    const descriptor = openSync(file, 'r+');
    writeSync(descriptor, 'q', readFileSync(file)[find]('precious'));
    closeSync(descriptor);
    const [writer, reader] = [opened(openDatabase, file), opened(openForReading, file)];
    writer.exec('PRAGMA synchronous = OFF');

    const scrubWhileWriting = () =>
      scrub(reader, (pass) => {
        writer.exec('UPDATE variables SET instance = instance + 1 WHERE key IN (10, 42000)');
        return restarted(reader)(pass);
      });

    expect(scrubWhileWriting).toThrow('row 43210 of variables does not match its indexes');
  },
);

it('reads each entry once, whatever values a table has', { tags: 'long' }, () => {
  const database = opened();
  const [numbers, texts] = [
    [0, 1, 2, -1, 2 ** 52],
    ['', '1', '1.50', 'Zürich 😀', 'a\0b', '["a"]', '-', 'x'.repeat(100)],
  ];
  let seed = 1;
  const oneOf = (values) => values[(seed = (seed * 48_271) % 0x7fffffff) % values.length];
  let [allRows, lookedUpRows] = [0, 0];
  database.exec('BEGIN');
  for (const table of tablesOf(database)) {
    const { hasBuckets, indexes } = new TableScan(database, table);
    const columns = database.prepare('SELECT * FROM pragma_table_info(?)').all(table);
    const insert = database.prepare(`INSERT OR IGNORE INTO ${table} VALUES (${columns.map(() => '?')})`);
    const count = indexes.length > 0 ? SCRUBBED_ENTRIES_PER_STEP + 500 : SCRUBBED_ROWS_PER_STEP + 1;
    for (let row = 0; row < count; row++) {
      const valueOf = ({ pk, notnull, type }) =>
        pk
          ? row - 100
          : !notnull && oneOf([true, false])
            ? null
            : oneOf(type === 'INTEGER' ? numbers : texts);
      // The lists of a document are the only texts that the scrub parses.
      const { key: _, ...lists } = storedMembers({ key: 0, names: [], texts: [] });
      const fixed = table === 'variableDocuments' ? lists : {};
      insert.run(...columns.map((column) => fixed[column.name] ?? valueOf(column)));
    }
    const { n } = database.prepare(`SELECT count(*) AS n FROM ${table}`).get();
    if (!hasBuckets && indexes.length > 0) lookedUpRows += n;
  }
  database.exec('COMMIT');
  // A trigger has added rows to an earlier table.
  for (const table of tablesOf(database))
    allRows += database.prepare(`SELECT count(*) AS n FROM ${table}`).get().n;

  expect(scrub(database)).toMatchObject({ rows: lookedUpRows, scannedRows: allRows - lookedUpRows });
  expect(findDifferingIndex(database)).toBeUndefined();
});
