/** The incident for which a call activity waits, however deep in the call hierarchy it is, if the caller may see it. */
import type { WaitingReason } from '@grevy/api';
import { type Access, ERROR_TYPES } from '@grevy/protocol';
import type { IncidentRow } from '../entities/incidents/row.js';
import type { ElementRow } from '../entities/process-definitions/row.js';
import { MAX_CALL_DEPTH } from '../limits.js';
import type { Database } from '../storage/sqlite.js';
import { isVisible, keyTextOf } from './result-rows.js';

type CalledProcess = Extract<WaitingReason, { kind: 'CALLED_PROCESS' }>;

export function calledIncident(
  database: Database,
  calledInstance: number,
  access: Access,
): Pick<CalledProcess, 'incident'> {
  const row = database
    .prepare<
      Pick<IncidentRow, 'instance' | 'errorType' | 'message'> & Pick<ElementRow, 'elementId' | 'name'>
    >(
      `WITH RECURSIVE calls (key, depth) AS (
         SELECT ?, 0
         UNION ALL SELECT (
           SELECT called FROM elementInstances INDEXED BY elementInstancesByScope
           WHERE instance = calls.key AND state = 0 AND incidents > 0 AND called IS NOT NULL LIMIT 1), depth + 1
         FROM calls WHERE calls.key IS NOT NULL AND depth < ${MAX_CALL_DEPTH})
       SELECT instance, elementId, name, errorType, message
       FROM calls CROSS JOIN incidents x INDEXED BY incidentsByInstance ON x.instance = calls.key AND x.state = 0
       JOIN elements e ON e.id = x.element ORDER BY depth, x.key LIMIT 1`,
    )
    .get(calledInstance);
  if (row === undefined || !isVisible(database, keyTextOf(row.instance), access)) return {};
  return {
    incident: {
      processInstanceKey: keyTextOf(row.instance),
      elementId: row.elementId,
      elementName: row.name ?? row.elementId,
      errorType: ERROR_TYPES[row.errorType] ?? 'UNKNOWN',
      errorMessage: row.message,
    },
  };
}
