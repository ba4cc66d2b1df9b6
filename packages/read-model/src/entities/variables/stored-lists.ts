/**
 * Caches the output collections of multi-instance activities while they are being filled (ADR 244). A long collection is stored
 * as one row per item in the table `listItems`, so that an update writes only one row.
 * Invariant: a list leaves the cache only when the database has all of its updates.
 */
import { JsonList, type JsonText, type Key } from '@grevy/protocol';
import { MAX_CACHED_LISTS_LENGTH } from '../../limits.js';
import { WHOLE_VALUE } from '../../search/variable-value.js';
import type { PendingStatements } from '../../projection/pending-statements.js';
import { variableWithKey } from '../../storage/variables/relations.js';

export interface StoredList {
  readonly list: JsonList;
  /** Whether the items are rows of `listItems`. */
  readonly isSplit: boolean;
}

const LOAD = `
  SELECT ${WHOLE_VALUE} AS text, EXISTS (SELECT 1 FROM listItems WHERE variable = ?1) AS isSplit FROM ${variableWithKey('?1')}`;

export class StoredLists {
  /** The lists by the key of their variable, the least recently updated first. */
  readonly #cached = new Map<Key, StoredList>();

  constructor(private readonly statements: PendingStatements) {}

  cached(key: Key): StoredList | undefined {
    return this.#cached.get(key);
  }

  load(key: Key): StoredList | undefined {
    const row = this.statements.prepared<{ text: JsonText | null; isSplit: number }>(LOAD).get(key);
    const text = row?.text;
    const list = typeof text === 'string' ? JsonList.of(text) : undefined;
    return list && { list, isSplit: row?.isSplit === 1 };
  }

  set(key: Key, stored: StoredList): void {
    this.#cached.delete(key);
    this.#cached.set(key, stored);
  }

  forget(key: Key): void {
    this.#cached.delete(key);
  }

  /** Evicts the least recently updated lists that exceed the limit. It is called after a transaction has been committed. */
  written(): void {
    let length = 0;
    for (const [key, { list }] of [...this.#cached].reverse()) {
      length += list.textLength;
      if (length > MAX_CACHED_LISTS_LENGTH) this.#cached.delete(key);
    }
  }
}
