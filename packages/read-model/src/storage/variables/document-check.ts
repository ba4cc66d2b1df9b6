/**
 * Checks documents of variables for damage. Each document has a checksum, and the pages of a block are a second copy of the
 * beginnings of its values. SQLite knows of neither, so its own checks do not compare them.
 *
 * Invariant: a block is compared as a whole, in one snapshot and with nothing remembered from an earlier one. So no write can make
 * a sound block look damaged.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Work } from '@grevy/runtime';
import type { VariableTables } from '../../entities/variables/row.js';
import { KEYS_PER_PARTITION } from '../column-values.js';
import { damage } from '../damage.js';
import type { Database } from '../sqlite.js';
import { columnsOf } from '../table-columns.js';
import { BlockEntries, LINE_BREAK } from './page-entries.js';
import { membersOf, parseMembers, type StoredMembers } from './stored-document.js';
import { blockOf, boundsOf } from './value-pages.js';

const NEXT_DOCUMENT = 'SELECT key FROM variableDocuments WHERE key > ? ORDER BY key LIMIT 1';

/** Selects the documents up to the key `?2` that no earlier block has, of the partition whose first key is `?1`. */
const DOCUMENTS = `SELECT key, names, texts, checksum FROM variableDocuments
  WHERE key <= ?2 AND key >= max(?1, coalesce((SELECT max(block) + 1 FROM valueBlocks WHERE block < ?2), ?1))`;

const PAGES = `SELECT firstEntry, lastEntry, entries FROM valuePages
  WHERE isNumeric = ? AND name = ? AND block = ? ORDER BY lastEntry`;

export interface CheckedDocuments {
  /** The key after which the next check continues. */
  readonly lastKey: number;
  readonly work: Work;
}

/**
 * Checks all documents of a file.
 * @throws {Error} an error that `isDamage` recognizes, if the file is damaged
 */
export function checkDocuments(database: Database): void {
  // The file of an older release lacks the table.
  if (columnsOf(database, 'variableDocuments').length === 0) return;
  // Unlike BEGIN, a savepoint also works within a snapshot that the caller holds.
  database.exec('SAVEPOINT documents');
  try {
    for (let checked = checkNextBlock(database); checked !== undefined;)
      checked = checkNextBlock(database, checked.lastKey);
  } finally {
    database.exec('RELEASE documents');
  }
}

/**
 * Compares the block of the next document with its pages. The documents after a partition's last block have no pages, so they are
 * only compared with their checksums. It must run in a snapshot.
 * @returns undefined if no document follows the key
 * @throws {Error} an error that `isDamage` recognizes, if the file is damaged
 */
export function checkNextBlock(database: Database, afterKey = -Infinity): CheckedDocuments | undefined {
  const key = database.prepare<{ key: number }>(NEXT_DOCUMENT).get(afterKey)?.key;
  if (key === undefined) return undefined;
  const block = blockOf(database, key);
  const firstKey = Math.floor(key / KEYS_PER_PARTITION) * KEYS_PER_PARTITION;
  const lastKey = block ?? firstKey + KEYS_PER_PARTITION - 1;
  if (lastKey <= afterKey) throw damage(`row ${key} of variableDocuments is out of order`);
  const expected = new BlockEntries(lastKey);
  const work = { scannedRows: 0, hashedBytes: 0 };
  for (const row of database.prepare<StoredMembers>(DOCUMENTS).iterate(firstKey, lastKey)) {
    const members = membersOf(row);
    expected.add(members);
    work.scannedRows += members.names.length;
    work.hashedBytes += row.texts.length;
  }
  if (block !== undefined) comparePages(database, expected);
  return { lastKey, work };
}

/**
 * Deletes the documents that cannot be parsed from a file that has no pages. A document with a wrong checksum stays, because
 * most of its values are intact.
 * @returns whether there were any
 */
export function removeUnreadableDocuments(database: Database): boolean {
  database.function('areReadable', (names, texts) =>
    Number(parseMembers(0, String(names), String(texts)) !== undefined),
  );
  return (
    database.prepare('DELETE FROM variableDocuments WHERE NOT areReadable(names, texts)').run().changes > 0
  );
}

function comparePages(database: Database, expected: BlockEntries): void {
  const select = database.prepare<VariableTables['valuePages']>(PAGES);
  for (const { isNumeric, name, entries } of expected.sorted()) {
    const pages = select.all(isNumeric, name, expected.block);
    const isSound =
      pages.map((page) => page.entries).join(LINE_BREAK) === entries.join(LINE_BREAK) &&
      pages.every((page) => isDeepStrictEqual(boundsOf(page.entries), [page.firstEntry, page.lastEntry]));
    if (!isSound) throw damage(`block ${expected.block} of valuePages does not match its documents`);
  }
}
