/** An audit entry is removed with its process instance. Other entries expire by themselves. */
import { partitionOf, type TableRules } from '../../retention/table-rule.js';
import type { AuditLogTables } from './row.js';

export const AUDIT_LOG_RETENTION: TableRules<AuditLogTables> = {
  auditedToolCalls: {
    partition: partitionOf('entry'),
    ofInstance: 'entry IN (SELECT key FROM auditLog WHERE instance = ?1)',
    expired: 'NOT EXISTS (SELECT 1 FROM auditLog WHERE key = entry)',
  },
  auditLog: {
    partition: partitionOf('key'),
    ofInstance: 'instance = ?1',
    expired: 'instance + definition IS NULL AND timestampMs < ?1',
  },
};
