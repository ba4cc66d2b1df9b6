/** Assembles the entity definition of the audit log. */
import type { SearchableEntity } from '../entity.js';
import { AUDIT_LOG_EXPORT } from './export.js';
import { AUDIT_LOG_FIELDS } from './fields.js';
import { AUDIT_LOG_MASKING } from './masking.js';
import { projectAuditLog } from './projection.js';
import { AUDIT_LOG_RESTORING } from './restoring.js';
import { AUDIT_LOG_RETENTION } from './retention.js';
import type { AuditLogTables } from './row.js';

export const AUDIT_LOGS: SearchableEntity<'audit-logs', AuditLogTables, never> = {
  ...AUDIT_LOG_FIELDS,
  projection: projectAuditLog,
  retention: AUDIT_LOG_RETENTION,
  restoring: AUDIT_LOG_RESTORING,
  masking: AUDIT_LOG_MASKING,
  export: AUDIT_LOG_EXPORT,
};
