/**
 * Keeps the audit entries of process instances whose history has been removed (ADR 127). Such an instance leaves a row in
 * `auditedInstances`, from which the expiry of its entries is computed. Deleting an instance thus never makes its entries expire
 * sooner.
 */
import type { Tables } from '../../projection/tables.js';
import { IN_INSTANCES } from '../../retention/table-rule.js';
import type { ProcessInstanceRow } from '../process-instances/row.js';
import type { AuditRow } from './row.js';

/**
 * SQL that adds removed process instances to `auditedInstances`, so that their audit entries are kept. An instance without audit
 * entries is normally skipped. But for a deletion on request, `?2` is the deletion time and every instance is added, because the
 * deletion's own audit entry may still follow.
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

/**
 * Keeps the audit entries of removed instances by adding the instances to `auditedInstances`.
 * @param deletedMs the time of the record that deletes the instances, or null if no record deletes them
 */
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

/**
 * Returns the process definition and the tenant of a deleted process instance, for an audit entry. They come from the instance's
 * row while that still exists, and from the table `auditedInstances` afterwards.
 */
export function placeOfDeletedInstance({ statements }: Tables, key: number): Partial<AuditRow> | undefined {
  return statements.prepared<Pick<AuditRow, 'instance' | 'definition' | 'tenantId'>>(PLACE).get(key);
}

/** Queues the removal of the instances' audit entries, which runs when the tables are written. */
export function removeAuditEntries({ statements }: Tables, instances: readonly number[]): void {
  if (instances.length === 0) return;
  const keys = JSON.stringify(instances);
  // Entries without a definition are kept. They were written after the instance had been removed, and they expire by their own
  // age.
  statements.add(`DELETE FROM auditLog WHERE instance ${IN_INSTANCES} AND +definition IS NOT NULL`, keys);
  statements.add(`DELETE FROM auditedInstances WHERE instance ${IN_INSTANCES}`, keys);
}
