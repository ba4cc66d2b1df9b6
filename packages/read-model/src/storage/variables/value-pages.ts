/**
 * Writes the index of the members' values (ADR 380). A block indexes consecutive documents of one partition, and is named after
 * the key of the last one. Its entries are sorted in memory and written once, as pages of about a hundred.
 * Invariant: the pages have exactly the members of the documents up to the partition's last block. A value that leaves its
 * document leaves its page in the same transaction.
 */
import { KEYS_PER_PARTITION } from '../column-values.js';
import type { Database } from '../sqlite.js';
import { BlockEntries, firstLineFrom, LINE_BREAK, lineAt, type Members } from './page-entries.js';

type Statements = Pick<Database, 'prepare'>;

const INSERT_PAGE = `INSERT INTO valuePages (isNumeric, name, block, firstEntry, lastEntry, entries) VALUES (?, ?, ?, ?, ?, ?)`;

const PAGE_OF_ENTRY = `SELECT id, lastEntry, entries FROM valuePages
  WHERE isNumeric = ? AND name = ? AND block = ? AND lastEntry >= ? ORDER BY lastEntry LIMIT 1`;

const BLOCK_OF_DOCUMENT = `SELECT min(block) AS block FROM valueBlocks
  WHERE block >= ?1 AND block < (CAST(?1 AS INTEGER) / ${KEYS_PER_PARTITION} + 1) * ${KEYS_PER_PARTITION}`;

/** The condition that a row of `valueBlocks` has no document left. */
export const IS_EMPTY_BLOCK = `NOT EXISTS (SELECT 1 FROM variableDocuments WHERE key <= valueBlocks.block
  AND key > coalesce((SELECT max(earlier.block) FROM valueBlocks earlier WHERE earlier.block < valueBlocks.block), 0))`;

/**
 * Indexes documents as a new block.
 * @param documents all documents of a partition after its last block, in the order of their keys
 */
export function writeBlock(database: Statements, documents: readonly Members[], pageLength: number): void {
  const block = documents.at(-1)?.key;
  if (block === undefined) return;
  const collected = new BlockEntries(block);
  for (const document of documents) collected.add(document);
  const insert = database.prepare(INSERT_PAGE);
  for (const { isNumeric, name, entries } of collected.sorted()) {
    for (let start = 0, end = 0; start < entries.length; start = end) {
      for (let length = 0; end < entries.length && length < pageLength; end += 1)
        length += (entries[end]?.length ?? 0) + 1;
      const page = entries.slice(start, end).join(LINE_BREAK);
      insert.run(isNumeric, name, block, ...boundsOf(page), page);
    }
  }
  database.prepare('INSERT INTO valueBlocks (block) VALUES (?)').run(block);
}

/**
 * Removes the entries of members from their pages. Each page is rewritten once.
 * @param documents in the order of their keys, with only the members to remove
 */
export function removeEntries(database: Statements, documents: readonly Members[]): void {
  const blocks: BlockEntries[] = [];
  for (const document of documents) {
    if (document.key > (blocks.at(-1)?.block ?? 0)) {
      const block = blockOf(database, document.key);
      if (block === undefined) continue;
      blocks.push(new BlockEntries(block));
    }
    blocks.at(-1)?.add(document);
  }
  for (const collected of blocks) {
    for (const { isNumeric, name, entries } of collected.sorted())
      removeFromPages(database, [isNumeric, name, collected.block], entries);
  }
}

/** Returns the block that indexes the document with this key, or undefined if the document follows its partition's last block. */
export function blockOf(database: Statements, key: number): number | undefined {
  return database.prepare<{ block: number | null }>(BLOCK_OF_DOCUMENT).get(key)?.block ?? undefined;
}

function removeFromPages(database: Statements, column: readonly number[], removed: readonly string[]): void {
  const select = database.prepare<{ id: number; lastEntry: string; entries: string }>(PAGE_OF_ENTRY);
  const pending = removed.toReversed();
  for (let next = pending.at(-1); next !== undefined; next = pending.at(-1)) {
    const page = select.get(...column, next);
    if (page === undefined) return;
    let [kept, offset] = ['', 0];
    for (; next !== undefined && next <= page.lastEntry; pending.pop(), next = pending.at(-1)) {
      const start = firstLineFrom(page.entries, next);
      if (lineAt(page.entries, start) !== next) continue;
      kept += page.entries.slice(offset, start);
      offset = start + next.length + 1;
    }
    kept = offset < page.entries.length ? kept + page.entries.slice(offset) : kept.slice(0, -1);
    if (kept === '') database.prepare('DELETE FROM valuePages WHERE id = ?').run(page.id);
    else {
      database
        .prepare('UPDATE valuePages SET firstEntry = ?, lastEntry = ?, entries = ? WHERE id = ?')
        .run(...boundsOf(kept), kept, page.id);
    }
  }
}

export function boundsOf(page: string): readonly [first: string, last: string] {
  return [lineAt(page, 0), page.slice(page.lastIndexOf(LINE_BREAK) + 1)];
}
