/** Changes one character of a value in a copy of a history, as a faulty disk would, and reports what becomes of it. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Database } from '@grevy/read-model';
import { salvage } from '../../../read-model/src/restoring/older-file/salvage.js';
import { ScrubPass } from '../../../read-model/src/scrub/scrub-pass.js';
import { copyInto } from '../../../read-model/src/storage/copy.js';
import { isDamage } from '../../../read-model/src/storage/damage.js';
import { withDatabase } from '../../../read-model/src/storage/open-database.js';
import { variablesOf } from '../../../read-model/src/storage/variables/relations.js';

const PAGES_OF_TABLES = `SELECT (pageno - 1) * pgsize AS offset, pgsize AS size FROM dbstat
  WHERE name IN ('variables', 'variableDocuments')`;

const VARIABLES = `SELECT key, instance, scope, (SELECT n.name FROM names n WHERE n.id = variables.name) AS name, value
  FROM ${variablesOf('> 0')}`;

/** @param word occurs in the value of one variable */
export async function outcomeOfDamage(database: Database, word: string) {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-damaged-value-'));
  const [file, salvaged] = ['damaged.db', 'salvaged.db'].map((name) => join(directory, name));
  try {
    copyInto(database, file);
    const pages = withDatabase(file, (copy) => copy.prepare(PAGES_OF_TABLES).all());
    const bytes = readFileSync(file);
    for (const page of pages.map(({ offset, size }) => bytes.subarray(offset, offset + size)))
      if (page.includes(word)) page.write('#', page.indexOf(word));
    writeFileSync(file, bytes);
    const isFound = withDatabase(file, findsDamage);
    const { damagedTables } = await salvage(file, salvaged, 0);
    return { isFound, damagedTables, saved: withDatabase(salvaged, (copy) => copy.prepare(VARIABLES).all()) };
  } finally {
    rmSync(directory, { recursive: true });
  }
}

export function findsDamage(database: Database): boolean {
  try {
    for (const pass = new ScrubPass(database); pass.step(););
    return false;
  } catch (error) {
    if (isDamage(error)) return true;
    throw error;
  }
}
