/**
 * Restores audit entries after a gap in the history. They are not in the engine's state, so they can come only from an older
 * file.
 */
import { HISTORY, ONLY_HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { AuditLogTables } from './row.js';

export const AUDIT_LOG_RESTORING: Restoring<AuditLogTables> = {
  fromState: ONLY_HISTORY,
  olderRows: { auditedToolCalls: HISTORY, auditLog: HISTORY, auditedInstances: HISTORY },
  // Retention removes audit entries together with their process instance. If an instance is in neither the older nor the newer
  // database file, add a row to `auditedInstances`, so that its entries are still removed. The current time stands in for the
  // instance's unknown end time.
  trimOlderFile: (older, nowMs) =>
    older.exec(`INSERT OR IGNORE INTO auditedInstances (instance, process, definition, lastMs)
      SELECT a.instance, d.process, d.key, ${nowMs} FROM auditLog a JOIN definitions d ON d.key = a.definition
      WHERE a.instance IS NOT NULL AND a.instance NOT IN (SELECT key FROM processInstances)
        AND a.instance NOT IN (SELECT key FROM newer.processInstances) ORDER BY a.key DESC`),
};
