/**
 * Writes the table `variableDocuments`, which has the first variables of a process instance in one row (ADR 380). Member `i` has
 * the row's key plus `i`, and the row's position plus `i`. A member that is overwritten or removed first becomes a row of
 * `variables`, so nothing else ever changes a document.
 * Invariant: the keys of a partition's documents rise, and their members' keys do not overlap.
 */
import { makeKey, MAX_KEY_COUNTER } from '@grevy/protocol';
import type { VariableDocumentRow, VariableRow } from '../../entities/variables/row.js';
import { MAX_VALUE_PAGE_LENGTH, MEMBERS_PER_DOCUMENT_BLOCK, MEMBERS_PER_DOCUMENT } from '../../limits.js';
import { Insertion } from '../insertion.js';
import { keepingStatements } from '../kept-statements.js';
import type { Database } from '../sqlite.js';
import type { Members } from './page-entries.js';
import { COLUMNS, MEMBERS, UNINDEXED_DOCUMENTS } from './relations.js';
import { membersOf, parseDocuments, storedMembers } from './stored-document.js';
import { removeEntries, writeBlock } from './value-pages.js';

export type VariableDocument = Omit<VariableDocumentRow, keyof Members | 'checksum'> & Members;

const UNINDEXED = `FROM ${UNINDEXED_DOCUMENTS} WHERE t.id = ?`;

const HIGHEST_KEY = `SELECT max(key) AS key FROM (
  SELECT * FROM (SELECT key + json_array_length(names) - 1 AS key FROM variableDocuments d WHERE d.key BETWEEN ?1 AND ?2 ORDER BY d.key DESC LIMIT 1)
  UNION ALL SELECT max(block) FROM valueBlocks WHERE block BETWEEN ?1 AND ?2)`;

export class VariableDocuments {
  /** The sizes of new blocks and their pages. Searches give the same results with any. */
  sizes = { membersPerBlock: MEMBERS_PER_DOCUMENT_BLOCK, pageLength: MAX_VALUE_PAGE_LENGTH };
  readonly #database: Database;
  readonly #insertion: Insertion<VariableDocumentRow>;
  /** The documents that wait to be inserted, in the order of their keys. */
  #added: VariableDocument[] = [];
  /** The keys of the members that have become rows since the last write, although their documents were written before. */
  #taken: number[] = [];
  /** JSON lists of the process instances that the next write removes. */
  #removedInstances: string[] = [];
  /** The document that was read last, since a job often overwrites several members. A write may change it. */
  #lastRead: VariableDocument | undefined;
  #highestKey: number;
  /** The approximate number of members after the last block, including the unwritten ones. */
  #unindexedMembers: number;
  #unwrittenMembers = 0;

  constructor(
    database: Database,
    private readonly partitionId: number,
  ) {
    this.#database = keepingStatements(database);
    this.#insertion = new Insertion<VariableDocumentRow>(database, {
      table: 'variableDocuments',
      columns: ['key', 'instance', 'changedMs', 'since', 'actor', 'names', 'texts', 'checksum'],
    });
    const keys = [makeKey(partitionId, 0), makeKey(partitionId, MAX_KEY_COUNTER)];
    this.#highestKey = database.prepare<{ key: number | null }>(HIGHEST_KEY).get(...keys)?.key ?? 0;
    this.#unindexedMembers =
      database
        .prepare<{ n: number }>(`SELECT total(json_array_length(d.names)) AS n ${UNINDEXED}`)
        .get(partitionId)?.n ?? 0;
  }

  /** The number of members that wait to be written. */
  get unwritten(): number {
    return this.#unwrittenMembers;
  }

  /** The keys of the members that the next `write` adds. */
  unwrittenKeys(): number[] {
    return this.#added.flatMap(({ key, names }) =>
      names.flatMap((name, index) => (name === null ? [] : key + index)),
    );
  }

  /** Whether a document with this key would follow all others. */
  mayAdd(key: number): boolean {
    return key > this.#highestKey;
  }

  /** Adds a document of at most `MEMBERS_PER_DOCUMENT` members. */
  add(document: VariableDocument): void {
    const { length } = document.names;
    this.#added.push(document);
    this.#highestKey = document.key + length - 1;
    this.#unindexedMembers += length;
    this.#unwrittenMembers += length;
  }

  /** Returns a member in the form of a row. The caller must know that no row has this key. */
  find(key: number): VariableRow | undefined {
    if (key > this.#highestKey) return undefined;
    const document = this.#addedWith(key) ?? this.#storedWith(key);
    if (document === undefined) return undefined;
    const { instance, changedMs, since, actor, names, texts } = document;
    const index = key - document.key;
    const [name = null, value = null] = [names[index], texts[index]];
    if (name === null || value === null) return undefined;
    const constants = { scope: null, valueBlock: 0, isTruncated: 0, job: null, writer: null };
    return { key, instance, name, value, changedMs, since: since + index, actor, ...constants };
  }

  /** Like `find`, and removes the member from its document. The caller must store the row. */
  take(key: number): VariableRow | undefined {
    const row = this.find(key);
    if (row === undefined) return undefined;
    const added = this.#addedWith(key);
    if (added === undefined) this.#taken.push(key);
    else added.names[key - added.key] = added.texts[key - added.key] = null;
    return row;
  }

  /**
   * Lets the next write remove the values of process instances from the index. The caller deletes their documents afterwards, in
   * the same transaction.
   * @param instances a JSON list of their keys
   */
  unindex(instances: string): void {
    this.#removedInstances.push(instances);
  }

  /** Writes the changes. Must run inside a transaction, after whose commit the caller calls `written`. */
  write(): void {
    const database = this.#database;
    this.#lastRead = undefined;
    this.#insertion.run(this.#added.map((each) => ({ ...each, ...storedMembers(each) })));
    removeMembers(database, this.#taken);
    if (this.#unindexedMembers >= this.sizes.membersPerBlock)
      writeBlock(database, read(database, UNINDEXED, this.partitionId), this.sizes.pageLength);
    if (this.#removedInstances.length === 0) return;
    const instances = `[${this.#removedInstances.map((list) => list.slice(1, -1)).join()}]`;
    removeEntries(
      database,
      read(
        database,
        'FROM variableDocuments d WHERE instance IN (SELECT value FROM json_each(?))',
        instances,
      ),
    );
  }

  written(): void {
    [this.#added, this.#taken, this.#removedInstances, this.#unwrittenMembers] = [[], [], [], 0];
    if (this.#unindexedMembers >= this.sizes.membersPerBlock) this.#unindexedMembers = 0;
  }

  #storedWith(key: number): VariableDocument | undefined {
    const last = this.#lastRead;
    if (last !== undefined && key >= last.key && key < last.key + last.names.length) return last;
    return (this.#lastRead = storedWith(this.#database, key));
  }

  /** The last unwritten document that begins at or before a key. */
  #addedWith(key: number): VariableDocument | undefined {
    const mayBeAdded = key >= (this.#added[0]?.key ?? Infinity);
    return mayBeAdded ? this.#added.findLast((document) => document.key <= key) : undefined;
  }
}

/** Reads the members of the documents `d` in the order of their keys. One JSON text is faster to read than many rows. */
function read(database: Database, from: string, parameter: number | string): Members[] {
  const row = database
    .prepare<{ json: string | null }>(
      `SELECT group_concat('{"key":' || d.key || ',"names":' || d.names || ',"texts":' || d.texts || '}') AS json ${from}`,
    )
    .get(parameter);
  return parseDocuments(`[${row?.json ?? ''}]`).sort((one, other) => one.key - other.key);
}

/** The last stored document that begins shortly before a key, or at it. */
function storedWith(database: Database, key: number): VariableDocument | undefined {
  const row = database
    .prepare<VariableDocumentRow>(
      'SELECT * FROM variableDocuments WHERE key <= ? AND key > ? ORDER BY key DESC LIMIT 1',
    )
    .get(key, key - MEMBERS_PER_DOCUMENT);
  // The checksum is compared, because a damaged value would otherwise get a valid one when its document is written again.
  return row && { ...row, ...membersOf(row) };
}

/** Removes members from their stored documents and from the index. */
function removeMembers(database: Database, keys: readonly number[]): void {
  const changes: { readonly kept: Members; readonly removed: Members }[] = [];
  for (const key of keys.toSorted((one, other) => one - other)) {
    let change = changes.at(-1);
    if (change === undefined || key >= change.kept.key + change.kept.names.length) {
      const kept = storedWith(database, key);
      if (kept === undefined) continue;
      changes.push((change = { kept, removed: { key: kept.key, names: [], texts: [] } }));
    }
    const { kept, removed } = change;
    const index = key - kept.key;
    [removed.names[index], removed.texts[index]] = [kept.names[index] ?? null, kept.texts[index] ?? null];
    kept.names[index] = kept.texts[index] = null;
  }
  for (const { kept } of changes) {
    const { key, names, texts, checksum } = storedMembers(kept);
    database
      .prepare('UPDATE variableDocuments SET names = ?, texts = ?, checksum = ? WHERE key = ?')
      .run(names, texts, checksum, key);
  }
  removeEntries(
    database,
    changes.map(({ removed }) => removed),
  );
}

/** Turns the members that meet a condition into rows. The condition calls a member `member`. */
export function unpackMembers(database: Database, condition: string): void {
  const inserted = database
    .prepare<{ key: number }>(
      `INSERT OR REPLACE INTO main.variables (${COLUMNS.join()}) SELECT ${COLUMNS.join()} FROM ${MEMBERS} member WHERE ${condition} RETURNING key`,
    )
    .all();
  removeMembers(
    keepingStatements(database),
    inserted.map(({ key }) => key),
  );
}

/** Turns the documents that meet a condition on `documentKey` into rows, and discards the others. */
export function dissolveDocuments(database: Database, condition: string): void {
  database.exec(`INSERT OR IGNORE INTO main.variables (${COLUMNS.join()}) SELECT ${COLUMNS.join()} FROM ${MEMBERS} WHERE ${condition};
    DELETE FROM main.variableDocuments; DELETE FROM main.valuePages; DELETE FROM main.valueBlocks`);
}
