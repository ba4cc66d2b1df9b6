/**
 * Keeps the audit entries of the process instances whose history is gone (ADR 127). Such an instance leaves a row in
 * `auditedInstances`, so that a deletion never makes its entries expire sooner than they would have.
 */
import type { Tables } from '../../projection/tables.js';
import { IN_INSTANCES } from '../../retention/table-rule.js';
import type { ProcessInstanceRow } from '../process-instances/row.js';
import type { AuditRow } from './row.js';

/**
 * A deleted instance gets its row even without entries, because the entry of a batch operation's item is still to come. Its time is
 * that of the deletion: replicas write at different moments, so they differ in the later entries that they already have.
 */
const INSERTION = `
  INSERT OR REPLACE INTO auditedInstances (instance, process, definition, root, lastMs)
  SELECT key, process, definition, coalesce(root, key), max(coalesce(endedMs, 0), lastMs) FROM (
    SELECT value ->> 0 AS key, value ->> 1 AS process, value ->> 2 AS definition, value ->> 3 AS root, value ->> 4 AS endedMs,
      coalesce(?2, (SELECT max(timestampMs) FROM auditLog INDEXED BY auditLogByInstance WHERE instance = value ->> 0)) AS lastMs
    FROM json_each(?1) LIMIT -1)
  WHERE lastMs IS NOT NULL`;

const PLACE = `
  SELECT instance, definition, p.tenantId FROM (
    SELECT key AS instance, definition, process FROM processInstances WHERE key = ?1
    UNION ALL SELECT instance, definition, process FROM auditedInstances WHERE instance = ?1
  ) JOIN processes p ON p.id = process`;

/** @param deletedMs null unless a record deletes the instances now */
export function keepAuditEntries(
  { statements }: Tables,
  instances: readonly ProcessInstanceRow[],
  deletedMs: number | null,
): void {
  const rows = instances.map(({ key, process, definition, root, endedMs }) => [
    key,
    process,
    definition,
    root,
    endedMs,
  ]);
  statements.add(INSERTION, JSON.stringify(rows), deletedMs);
}

/** The file has the row of the instance until the deletion is written, and the row of `auditedInstances` from then on. */
export function placeOfDeletedInstance({ statements }: Tables, key: number): Partial<AuditRow> | undefined {
  return statements.prepared<Pick<AuditRow, 'instance' | 'definition' | 'tenantId'>>(PLACE).get(key);
}

/** Plans the removal, which happens when the tables are written. */
export function removeAuditEntries({ statements }: Tables, instances: readonly number[]): void {
  if (instances.length === 0) return;
  const keys = JSON.stringify(instances);
  // An entry without a definition was written after the instance was gone, and expires by itself.
  statements.add(`DELETE FROM auditLog WHERE instance ${IN_INSTANCES} AND +definition IS NOT NULL`, keys);
  statements.add(`DELETE FROM auditedInstances WHERE instance ${IN_INSTANCES}`, keys);
}
