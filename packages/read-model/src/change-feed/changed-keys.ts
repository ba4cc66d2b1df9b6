/** The keys of the exported rows that have changed. */
import type { FeedDeletion } from './row.js';

/** The tables whose changed keys the feed records. For `decisionInstances`, the recorded key is that of the evaluation. */
export const CHANGED_TABLES = [
  'definitions',
  'decisions',
  'processInstances',
  'elementInstances',
  'variables',
  'jobs',
  'incidents',
  'userTasks',
  'decisionInstances',
  'auditLog',
] as const;

/** The kinds of recorded changes. These names are stored in the file, and a release ignores the names that it does not know. */
export const CHANGED_KINDS = [...CHANGED_TABLES, 'rootsOfDeletedDecisions'] as const;

export type ChangedKind = (typeof CHANGED_KINDS)[number];

export type ChangedKeys = Partial<Record<ChangedKind, readonly number[]>>;

/** Collects the changes that plain SQL statements make, because no `RowTable` tracks them. */
export class NotedChanges {
  #keys = new Map<ChangedKind, number[]>();
  #deletions: FeedDeletion[] = [];

  get deletions(): readonly FeedDeletion[] {
    return this.#deletions;
  }

  keysOf(kind: ChangedKind): readonly number[] {
    return this.#keys.get(kind) ?? [];
  }

  change(kind: ChangedKind, key: number): void {
    const keys = this.#keys.get(kind);
    if (keys === undefined) this.#keys.set(kind, [key]);
    else if (keys.at(-1) !== key) keys.push(key);
  }

  delete(deletion: FeedDeletion): void {
    this.#deletions.push(deletion);
  }

  /** Clears the collected changes after their transaction has been committed. */
  written({ keepsDeletions }: { readonly keepsDeletions: boolean }): void {
    if (this.#keys.size > 0) this.#keys = new Map();
    if (!keepsDeletions) this.#deletions = [];
  }
}
