// A history stays healthy when a Node.js with another `lower()` opens it. The other build is imitated by redefining that function.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { expect, it, onTestFinished } from 'vitest';
import { MAX_CHECKED_FILE_BYTES } from '../src/limits.js';
import { prepareFile } from '../src/prepare-file.js';
import { adoptCaseFolding } from '../src/storage/case-folding.js';
import { verifyReadModel } from '../src/storage/inspect-file.js';
import { checkIntegrity } from '../src/storage/integrity.js';
import { openDatabase, withDatabase } from '../src/storage/open-database.js';

function writtenByOtherBuild({ isMarked, paddingBytes = 0 }) {
  const directory = mkdtempSync(join(tmpdir(), 'read-model-folding-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'read-model.db');
  openDatabase(file).close();
  const database = new DatabaseSync(file);
  const hasIcu = database.prepare("SELECT lower('Ü') AS folded").get().folded === 'ü';
  database.function('lower', { deterministic: true }, (text) =>
    text.replace(hasIcu ? /[A-Z]/g : /./gu, (letter) => letter.toLowerCase()),
  );
  if (isMarked) adoptCaseFolding(database);
  else database.exec('DROP VIEW caseFolding');
  database.exec(`INSERT INTO resources (key, content) VALUES (1, zeroblob(${paddingBytes}));
    INSERT INTO messages (key, messageName, correlationKey, messageId, tenantId, publishedMs, expiryMs)
    VALUES (1, 'paid', 'MÜLLER-1', '', '<default>', 1, 2)`);
  database.close();
  return file;
}

const FILES = [
  ['a small file', { isMarked: true }],
  ['a large file', { isMarked: true, paddingBytes: MAX_CHECKED_FILE_BYTES }],
  ['a small file of 2.0', { isMarked: false }],
];

it.each(FILES)('a start keeps %s, and its indexes match their tables', async (_, options) => {
  const file = writtenByOtherBuild(options);

  const { damagedFile } = await prepareFile(file, { runtime: SYSTEM_RUNTIME });

  expect(damagedFile).toBeUndefined();
  withDatabase(file, (database) => {
    checkIntegrity(database);
    expect(database.prepare('SELECT correlationKey FROM messages').all()).toEqual([
      { correlationKey: 'MÜLLER-1' },
    ]);
  });
});

it.each(FILES)('the verification of a backup accepts %s', (_, options) => {
  expect(() => verifyReadModel(writtenByOtherBuild(options))).not.toThrow();
});
