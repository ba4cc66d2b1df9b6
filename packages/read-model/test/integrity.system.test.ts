// A flipped bit that SQLite reads without an error is noticed at a start, in an image, and by the scrub.
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { describe, expect, it, onTestFinished } from 'vitest';
import { MIN_SQLITE_VERSION, SCRUBBED_ROWS_PER_STEP } from '../src/limits.js';
import { startReadModel } from '../src/start-read-model.js';
import { findDifferingIndex } from '../src/storage/index-digests.js';
import { scrubQuery, scrubStep } from '../src/storage/integrity.js';
import { openDatabase, withDatabase } from '../src/storage/open-database.js';
import { primaryKeyOf } from '../src/storage/primary-key.js';

const noRest = () => Promise.resolve();

async function start(directory: string) {
  const started = await startReadModel({ directory, runtime: SYSTEM_RUNTIME });
  onTestFinished(() => started.close());
  return started;
}

describe.each(['indexOf', 'lastIndexOf'])(
  'a flipped bit in a variable or in its index entry (%s)',
  (find) => {
    async function damaged() {
      const directory = mkdtempSync(join(tmpdir(), 'read-model-integrity-'));
      onTestFinished(() => rmSync(directory, { recursive: true }));
      const started = await start(directory);
      const last = 2 * SCRUBBED_ROWS_PER_STEP + 1;
      withDatabase(started.file, (database) =>
        database.exec(`WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${last})
        INSERT INTO variables (key, instance, name, value, isTruncated, changedMs, since)
        SELECT i, i, 1, iif(i = ${last}, '"precious"', i), 0, 0, 0 FROM n; PRAGMA wal_checkpoint(TRUNCATE)`),
      );
      await started.scrub(noRest);
      const descriptor = openSync(started.file, 'r+');
      writeSync(descriptor, 'q', readFileSync(started.file)[find]('precious'));
      closeSync(descriptor);
      return { started, directory };
    }

    it('is found by the scrub', async () => {
      const { started } = await damaged();
      await expect(started.scrub(noRest)).rejects.toThrow('of variables does not match its indexes');
      expect(started.isDamaged()).toBe(true);
      expect(started.failure()).toContain('is damaged');
    });

    it('is not passed on in an image', async () => {
      const { started } = await damaged();
      const image = await started.openImage();
      await expect(image.read(image.byteLength - 4096, 4096)).rejects.toThrow('is damaged');
      expect(started.isDamaged()).toBe(true);
    });

    it('makes a start move the file aside', async () => {
      const { started, directory } = await damaged();
      await started.close();
      expect((await start(directory)).damagedFile).toContain('.damaged-');
    });
  },
);

describe('the scrub', () => {
  const tablesOf = (database) =>
    database.prepare("SELECT name FROM sqlite_master WHERE type = 'table'").all();

  it('seeks each row by its whole key in every index, so that its cost is linear', () => {
    withDatabase(':memory:', (database) => {
      for (const { name } of tablesOf(database)) {
        const plan = database.prepare(`EXPLAIN QUERY PLAN ${scrubQuery(database, name, true)}`).all();
        const isSeek = (step) =>
          step.includes('rowid') ||
          primaryKeyOf(database, name).every((column) => step.includes(`${column}=?`));
        const others = plan
          .map(({ detail }) => detail)
          .filter((step) => !/SUBQUERY|SEARCH scrubbed/.test(step) && !isSeek(step));
        expect(others, name).toEqual([]);
      }
    });
  });

  it('accepts any values in any table', () => {
    const database = openDatabase(':memory:');
    onTestFinished(() => database.close());
    const [numbers, texts] = [
      [0, 1, 2, -1, 2 ** 52],
      ['', '1', '1.50', 'Zürich 😀', 'a\0b', '["a"]', 'x'.repeat(5_000)],
    ];
    let seed = 1;
    const oneOf = (values) => values[(seed = (seed * 48_271) % 0x7fffffff) % values.length];
    for (const { name } of tablesOf(database)) {
      const columns = database.prepare('SELECT * FROM pragma_table_info(?)').all(name);
      const insert = database.prepare(`INSERT OR IGNORE INTO ${name} VALUES (${columns.map(() => '?')})`);
      for (let row = 0; row < 100; row++) {
        const valueOf = ({ pk, notnull, type }) =>
          pk ? row : !notnull && oneOf([true, false]) ? null : oneOf(type === 'INTEGER' ? numbers : texts);
        insert.run(...columns.map(valueOf));
      }
    }
    const scrubbed = new Set();
    for (let cursor = { table: '' }; (cursor = scrubStep(database, cursor));) scrubbed.add(cursor.table);
    expect(scrubbed.size).toBe(tablesOf(database).length);
    expect(findDifferingIndex(database)).toBeUndefined();
  });
});

it('runs on a SQLite that is recent enough, also in the image', () => {
  const { version } = withDatabase(':memory:', (database) =>
    database.prepare('SELECT sqlite_version() AS version').get(),
  );
  expect(version.localeCompare(MIN_SQLITE_VERSION, 'en', { numeric: true })).toBeGreaterThanOrEqual(0);
  expect(readFileSync(new URL('../../../Dockerfile', import.meta.url), 'utf8')).toContain(
    `'${MIN_SQLITE_VERSION}'`,
  );
});
