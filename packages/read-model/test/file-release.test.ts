// Windows can neither rename nor delete a file that SQLite still has open.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { openFilesIn } from '@grevy/test-support/processes/open-files';
import { openDatabase } from '../src/index.js';

describe.runIf(process.platform === 'linux')('the file of a read model', () => {
  let file: string;
  beforeEach(() => {
    const directory = mkdtempSync(join(tmpdir(), 'grevy-file-release-'));
    file = join(directory, 'read-model.db');
    return () => {
      rmSync(directory, { recursive: true });
    };
  });

  it('is released, although a statement of its closed connection is kept', () => {
    const database = openDatabase(file);
    const statement = database.prepare('SELECT count(*) AS count FROM partitions');
    expect(statement.get()).toEqual({ count: 0 });
    expect(openFilesIn(file)).toContain(file);

    database.close();

    expect(openFilesIn(file)).toEqual([]);
    expect(() => statement.get()).toThrow(/closed|finalized/);
  });

  it('does not stay open if it is no database', () => {
    writeFileSync(file, Buffer.alloc(8192, 0xff));

    expect(() => openDatabase(file)).toThrow('not a database');

    expect(openFilesIn(file)).toEqual([]);
  });
});
