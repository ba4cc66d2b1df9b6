/**
 * The retention of audit entries. Deleting history never removes them; the entries of a process instance expire together, as
 * `removed-instances.ts` describes.
 */
import { IN_INSTANCES, partitionOf, type TableRules } from '../../retention/table-rule.js';
import { type AuditLogTables, AuditResult } from './row.js';
import { valueErasure } from './value-erasure.js';

export const AUDIT_LOG_RETENTION: TableRules<AuditLogTables> = {
  auditLog: {
    partition: partitionOf('key'),
    sharedWithInstance: [
      valueErasure('auditLog', `instance ${IN_INSTANCES}`, `result = ${AuditResult.FAIL}`),
    ],
    expired: 'instance + definition IS NULL AND timestampMs < ?1',
    trimmed: 'instance = ?1 AND +timestampMs < ?3 AND result IS NOT NULL',
    retentionMs: 'audit',
  },
  auditedToolCalls: {
    partition: partitionOf('entry'),
    expired: 'NOT EXISTS (SELECT 1 FROM auditLog WHERE key = entry)',
    isCheckedInParts: true,
    retentionMs: 0,
  },
  auditedInstances: { partition: partitionOf('instance'), kept: 'Each row is removed with its entries.' },
};
