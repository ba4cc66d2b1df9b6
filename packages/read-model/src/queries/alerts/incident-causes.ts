/** Counts the active incidents of each cause, beginning with the newest cause. */
import { ERROR_TYPES } from '@grevy/protocol';
import { keyTextOf } from '../result-rows.js';
import { type AlertGroup, alertGroupsQuery, PROCESS_COLUMNS } from './alert-group.js';

export interface IncidentCause extends AlertGroup {
  readonly elementId: string;
  readonly elementName: string | null;
  readonly errorType: (typeof ERROR_TYPES)[number];
  readonly causeId: string | null;
  /** Enough of the cause to recognize a message of the engine. It is not masked, and must not leave the server. */
  readonly causeBeginning: string;
  /** Of the newest incident. */
  readonly incidentKey: string;
}

type NumberColumn = 'errorType' | 'incidentKey';

export const INCIDENT_CAUSES = alertGroupsQuery<IncidentCause>((database, { limit }, visible) =>
  database
    .prepare<Omit<IncidentCause, NumberColumn> & Record<NumberColumn, number>>(
      `SELECT ${PROCESS_COLUMNS}, elementId, e.name AS elementName, c.errorType, causeId, substr(c.cause, 1, 50) AS causeBeginning,
         count, incidentKey, (SELECT createdMs FROM incidents WHERE key = oldestKey) AS oldestMs
       FROM (
         SELECT cause, count(*) AS count, min(key) AS oldestKey, max(key) AS incidentKey
         FROM incidents INDEXED BY activeIncidentsByCause WHERE state = 0 GROUP BY cause) i
       JOIN causes c ON c.id = i.cause JOIN elements e ON e.id = c.element
       JOIN definitions d ON d.key = c.definition JOIN processes p ON p.id = d.process
       WHERE ${visible.sql} ORDER BY oldestMs DESC LIMIT ?`,
    )
    .all(...visible.parameters, limit)
    .map((row) => ({
      ...row,
      errorType: ERROR_TYPES[row.errorType] ?? 'UNKNOWN',
      incidentKey: keyTextOf(row.incidentKey),
    })),
);
