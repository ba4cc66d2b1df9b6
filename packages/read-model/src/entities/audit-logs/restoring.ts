/** Only an older file can bring back the audit entries of a gap. */
import { HISTORY, ONLY_HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { AuditLogTables } from './row.js';

export const AUDIT_LOG_RESTORING: Restoring<AuditLogTables> = {
  fromState: ONLY_HISTORY,
  olderRows: { auditedToolCalls: HISTORY, auditLog: HISTORY },
};
