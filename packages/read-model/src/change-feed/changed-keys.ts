/** The keys of the exported rows that have changed. */
import type { FeedDeletion } from './row.js';

/** A decision instance is named by its evaluation. */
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

/** The names are stored, and a release ignores those that it does not know. */
export const CHANGED_KINDS = [...CHANGED_TABLES, 'rootsOfDeletedDecisions'] as const;

export type ChangedKind = (typeof CHANGED_KINDS)[number];

export type ChangedKeys = Partial<Record<ChangedKind, readonly number[]>>;

/** The changes that statements make, which no `RowTable` knows of. */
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

  /** The transaction has been committed. */
  written({ keepsDeletions }: { readonly keepsDeletions: boolean }): void {
    if (this.#keys.size > 0) this.#keys = new Map();
    if (!keepsDeletions) this.#deletions = [];
  }
}
