/** Removes the old history of process instances that are still running, if a setting asks for that (ADR 125). */
import { retentionByProcess } from '@grevy/api/process-retention';
import { makeKey, MAX_KEY_COUNTER } from '@grevy/protocol';
import { retentionHold } from '../change-feed/retention-hold.js';
import { inheritReferences, releaseTrimmedReferences } from '../entities/document-references/trimming.js';
import { type CountedElement, countElement } from '../entities/element-instances/counters.js';
import type { ProcessRow } from '../entities/process-definitions/row.js';
import { TABLE_RULES } from '../entities/table-rules.js';
import { CALLED_INSTANCES } from '../entities/variables/removed-callers.js';
import { VARIABLE_RETENTION } from '../entities/variables/retention.js';
import { ROWS_PER_CLEANUP, TRIMS_PER_RETENTION } from '../limits.js';
import type { Projection } from '../projection/projection.js';
import type { Tables } from '../projection/tables.js';
import { primaryKeyOf } from '../storage/primary-key.js';
import { ACTIVE } from '../storage/states.js';
import { auditRetentionOf, type Retention } from './remove-expired.js';
import { BoundedSet } from './bounded-set.js';
import { removeInstances } from './remove-instances.js';
import type { Pass } from './sweep.js';
import { TRIMMED_ELEMENTS } from './table-rule.js';
import { repeatedTrimmedValues } from './trimmed-values.js';

/** The parameters of the SQL conditions that select the old rows of a running instance (`trimmed` in the table rules). */
type Trim = readonly [instance: number, beforeMs: number, auditBeforeMs: number];

interface CalledInstance {
  readonly key: number;
  readonly endedMs: number;
  readonly processId: string;
}

const RULES = Object.entries(TABLE_RULES).flatMap(([table, { trimmed }]) =>
  trimmed === undefined ? [] : [{ table, trimmed, hasValues: table in VARIABLE_RETENTION }],
);

const NEXT_INSTANCE = `SELECT key, startedMs FROM processInstances INDEXED BY runningInstancesByProcess
  WHERE process = ?1 AND state = ${ACTIVE} AND startedMs < ?2 AND (startedMs, key) > (?3, ?4) AND +key BETWEEN ?5 AND ?6
  ORDER BY startedMs, key LIMIT 1`;

const ENDED_CALLS = `SELECT i.key, endedMs, processId FROM (${CALLED_INSTANCES}) called
  CROSS JOIN processInstances i ON i.key = called.key CROSS JOIN processes p ON p.id = i.process WHERE endedMs < ?2 ORDER BY i.key`;

const HAS_OLD_ROWS = `SELECT 1 WHERE EXISTS (${TRIMMED_ELEMENTS})
  OR ${RULES.map(({ table, trimmed }) => `EXISTS (SELECT 1 FROM ${table} WHERE ${trimmed})`).join(' OR ')}`;

const ELEMENTS = `SELECT key, element, type, state, incidents, startedMs, endedMs FROM elementInstances
  WHERE key IN (${TRIMMED_ELEMENTS} LIMIT ${ROWS_PER_CLEANUP})`;

export class InstanceTrimming {
  /**
   * For each process id and tenant, the cut-off time of the last pass. The history of its running instances from before that time
   * has been removed.
   */
  #trimmedMs = new Map<string, number>();

  constructor(
    private readonly projection: Projection,
    private readonly retention: Retention,
  ) {}

  *pass(nowMs: number): Pass {
    const { afterEndMs, ofProcess, whileRunningMs = null } = this.retention;
    if (whileRunningMs === null) return;
    const { tables, partitionId } = this.projection;
    const { fromMs: heldFromMs } = retentionHold(tables.database, partitionId);
    // The cut-off time is rounded down to a multiple of a fixed interval, so every replica gets the same time. The cut-off also
    // advances only rarely, which saves work, because each removal reads all remaining rows of an instance.
    const limitOf = (retentionMs: number | null) => {
      if (retentionMs === null) return 0;
      const beforeMs = Math.min(nowMs - retentionMs, heldFromMs);
      return beforeMs - (beforeMs % Math.max(Math.floor(retentionMs / TRIMS_PER_RETENTION), 1));
    };
    const historyOf = retentionByProcess(afterEndMs, Object.entries(ofProcess));
    const retentionOf = (processId: string) => {
      const historyMs = historyOf(processId);
      return historyMs === null ? null : Math.max(whileRunningMs, historyMs);
    };
    const isExpired = ({ processId, endedMs }: CalledInstance) => endedMs < limitOf(retentionOf(processId));
    const trimmedMs = new Map<string, number>();
    for (const { id, processId, tenantId } of tables.statements
      .prepared<ProcessRow>('SELECT * FROM processes')
      .all()) {
      const retentionMs = retentionOf(processId);
      const [name, beforeMs] = [`${processId} ${tenantId}`, limitOf(retentionMs)];
      trimmedMs.set(name, beforeMs);
      if (this.#trimmedMs.get(name) === beforeMs) continue;
      const auditBeforeMs = limitOf(auditRetentionOf(this.retention, retentionMs));
      for (const key of this.#runningInstances(id, beforeMs)) {
        const called = tables.statements
          .prepared<CalledInstance>(ENDED_CALLS)
          .all(key, beforeMs)
          .filter(isExpired);
        while (called.length > 0) {
          const set = new BoundedSet(tables, 'history');
          set.fill(called.slice(-set.room).reverse());
          called.length -= set.keys.length;
          for (const each of set.keys) inheritReferences(tables, key, each);
          removeInstances(tables, set.keys);
          yield 'removed';
        }
        yield* trimInstance(tables, [key, beforeMs, auditBeforeMs]);
        if (this.retention.deletesDocuments === true) releaseTrimmedReferences(tables, key, beforeMs);
      }
    }
    this.#trimmedMs = trimmedMs;
  }

  *#runningInstances(process: number, beforeMs: number): Generator<number> {
    const { tables, partitionId } = this.projection;
    const keys = [makeKey(partitionId, 0), makeKey(partitionId, MAX_KEY_COUNTER)];
    const select = tables.statements.prepared<{ key: number; startedMs: number }>(NEXT_INSTANCE);
    const after = (startedMs: number, key: number) => select.get(process, beforeMs, startedMs, key, ...keys);
    for (let row = after(0, 0); row !== undefined; row = after(row.startedMs, row.key)) yield row.key;
  }
}

/**
 * Removes the old history of one running instance. Its element instances are removed last, because the other rows are found
 * through them. An interruption therefore leaves no rows that cannot be found again.
 */
function* trimInstance(tables: Tables, trim: Trim): Pass {
  const { statements } = tables;
  const [instance, beforeMs] = trim;
  if (statements.prepared(HAS_OLD_ROWS).get(...trim) === undefined) return yield 'read';
  statements
    .prepared("INSERT OR IGNORE INTO trimmedInstances (instance, writtenValues) VALUES (?, '[]')")
    .run(instance);
  for (const { table, trimmed } of RULES.filter(({ hasValues }) => !hasValues)) {
    const key = primaryKeyOf({ prepare: (sql) => statements.prepared(sql) }, table).join(', ');
    const remove = statements.prepared(
      `DELETE FROM ${table} WHERE (${key}) IN (SELECT ${key} FROM ${table} WHERE ${trimmed} LIMIT ${ROWS_PER_CLEANUP})`,
    );
    while (Number(remove.run(...trim).changes) === ROWS_PER_CLEANUP) yield 'removed';
  }
  // All old variable values are removed in one transaction. Queries recognize a copy of a masked value by comparing it with the
  // original. If the original were removed first, a query could show the copy unmasked.
  const repeated = repeatedTrimmedValues(tables, instance, beforeMs);
  statements.add('UPDATE trimmedInstances SET writtenValues = ? WHERE instance = ?', repeated, instance);
  for (const { table, trimmed } of RULES.filter(({ hasValues }) => hasValues))
    statements.add(`DELETE FROM ${table} WHERE ${trimmed}`, ...trim);
  for (let hasMore = true; hasMore;) {
    const elements = statements.prepared<CountedElement>(ELEMENTS).all(...trim);
    for (const element of elements) {
      countElement(tables, element, -1);
      tables.elementInstances.forget(element.key);
      statements.add('DELETE FROM elementInstances WHERE key = ?', element.key);
    }
    hasMore = elements.length === ROWS_PER_CLEANUP;
    yield 'removed';
  }
}
