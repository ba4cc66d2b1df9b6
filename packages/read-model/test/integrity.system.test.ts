// A flipped bit that SQLite reads without an error is noticed at a start, in an image, and by the scrub.
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { describe, expect, it, onTestFinished } from 'vitest';
import { MIN_SQLITE_VERSION, SCRUBBED_ROWS_PER_STEP } from '../src/limits.js';
import { ScrubPass } from '../src/scrub/scrub-pass.js';
import { startReadModel } from '../src/start-read-model.js';
import { openForReading, withDatabase } from '../src/storage/open-database.js';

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

    it('is found by a scrub that continues at the last stored position', async () => {
      const { started } = await damaged();
      const positions = [];
      const advance = async (position) => void positions.push(await position());
      await expect(started.scrub(noRest, { position: undefined, advance })).rejects.toThrow('is damaged');
      const again = openForReading(started.file);
      onTestFinished(() => again.close());
      expect(() => new ScrubPass(again, positions.at(-1)).step()).toThrow('does not match its indexes');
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

it('a scrub that ends because the file is closed does not claim to be complete', async () => {
  const started = await startReadModel({ directory: undefined, runtime: SYSTEM_RUNTIME });
  expect(await started.scrub(noRest)).toBe(true);
  expect(await started.scrub(() => started.close())).toBe(false);
});

it('runs on a SQLite that is recent enough', () => {
  const { version } = withDatabase(':memory:', (database) =>
    database.prepare('SELECT sqlite_version() AS version').get(),
  );
  expect(version.localeCompare(MIN_SQLITE_VERSION, 'en', { numeric: true })).toBeGreaterThanOrEqual(0);
});
