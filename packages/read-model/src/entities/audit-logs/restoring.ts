/** The audit entries of a gap can be restored only from an older file. */
import { HISTORY, ONLY_HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { AuditLogTables } from './row.js';

export const AUDIT_LOG_RESTORING: Restoring<AuditLogTables> = {
  fromState: ONLY_HISTORY,
  olderRows: { auditedToolCalls: HISTORY, auditLog: HISTORY, auditedInstances: HISTORY },
  // Without this row, the entries of an instance that neither file has would never expire. The instance's end time is unknown.
  trimOlderFile: (older, nowMs) =>
    older.exec(`INSERT OR IGNORE INTO auditedInstances (instance, process, definition, lastMs)
      SELECT a.instance, d.process, d.key, ${nowMs} FROM auditLog a JOIN definitions d ON d.key = a.definition
      WHERE a.instance IS NOT NULL AND a.instance NOT IN (SELECT key FROM processInstances)
        AND a.instance NOT IN (SELECT key FROM newer.processInstances) ORDER BY a.key DESC`),
};
