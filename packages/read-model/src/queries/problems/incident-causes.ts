/** Counts the active incidents of each cause, beginning with the newest cause. */
import { ERROR_TYPES } from '@grevy/protocol';
import { NEWEST_INCIDENT_KEY } from '../incident-groups.js';
import { keyTextOf } from '../result-rows.js';
import { type ProblemGroup, problemGroupsQuery, PROCESS_COLUMNS } from './problem-group.js';

export interface IncidentCause extends ProblemGroup {
  readonly elementId: string;
  readonly elementName: string | null;
  readonly errorType: (typeof ERROR_TYPES)[number];
  readonly causeId: string | null;
  /**
   * The beginning of the cause, long enough to recognize a message of the engine. It is not masked, and must not leave the
   * server.
   */
  readonly causeBeginning: string;
  /** The key of the newest incident. */
  readonly incidentKey: string;
  readonly processDefinitionKey: string;
  readonly instances: number;
  readonly newestMs: number;
  /** The hash of the incidents' message, or null if their messages differ. */
  readonly messageHash: number | null;
}

type NumberColumn = 'errorType' | 'incidentKey' | 'processDefinitionKey';

export const INCIDENT_CAUSES = problemGroupsQuery<IncidentCause>((database, { limit }, visible) =>
  database
    .prepare<Omit<IncidentCause, NumberColumn> & Record<NumberColumn, number>>(
      `SELECT ${PROCESS_COLUMNS}, elementId, e.name AS elementName, c.errorType, causeId, substr(c.cause, 1, 50) AS causeBeginning,
         d.key AS processDefinitionKey, count, ${NEWEST_INCIDENT_KEY} AS incidentKey, instances, oldestMs, newestMs, messageHash
       FROM (
         SELECT cause, count(*) AS count, count(DISTINCT instance) AS instances,
           min(createdMs) AS oldestMs, max(createdMs) AS newestMs, iif(min(messageHash) = max(messageHash), messageHash, NULL) AS messageHash
         FROM incidents INDEXED BY activeIncidentsByCause WHERE state = 0 GROUP BY cause) i
       JOIN causes c ON c.id = i.cause JOIN elements e ON e.id = c.element
       JOIN definitions d ON d.key = c.definition JOIN processes p ON p.id = d.process
       WHERE ${visible.sql} ORDER BY oldestMs DESC LIMIT ?`,
    )
    .all(...visible.parameters, limit)
    .map((row) => ({
      ...row,
      errorType: ERROR_TYPES[row.errorType] ?? 'UNKNOWN',
      processDefinitionKey: keyTextOf(row.processDefinitionKey),
      incidentKey: keyTextOf(row.incidentKey),
    })),
);
