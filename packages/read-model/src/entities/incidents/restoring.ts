/**
 * Restores the active incidents from the engine's state after a gap in the records. An incident that the engine no longer has is
 * marked as resolved.
 */
import {
  endOlderRows,
  nameUnknownElements,
  UNTIL_NOW,
  updateFromOlder,
} from '../../restoring/older-file/merge-statements.js';
import type { Restoration } from '../../restoring/restoration.js';
import { HISTORY, type Restoring } from '../../restoring/restoring.js';
import { HOUR_MS } from '../../storage/column-values.js';
import type { Database } from '../../storage/sqlite.js';
import { ACTIVE } from '../../storage/states.js';
import { applyIncident, countAround } from './projection.js';
import { type IncidentTables, RESOLVED } from './row.js';

export const INCIDENT_RESTORING: Restoring<IncidentTables> = {
  fromState: restoreIncidents,
  olderRows: {
    incidentResolutions: HISTORY,
    incidents: { kind: 'history', references: { cause: 'causes' } },
    causes: { kind: 'numbered', id: 'id', uniqueKey: ['definition', 'element', 'errorType', 'cause'] },
    incidentCounts: {
      kind: 'sums',
      lowerBounds: `SELECT definition, hour, n FROM older.incidentCounts
        UNION ALL SELECT definition, createdMs / ${HOUR_MS}, count(*)
        FROM main.incidents JOIN main.elements ON id = element GROUP BY 1, 2`,
    },
  },
  trimOlderFile: (older) =>
    endOlderRows(older, 'incidents', `state = ${ACTIVE}`, `state = ${RESOLVED}, ${UNTIL_NOW}`),
  completeRows: (database) => {
    updateFromOlder(database, 'incidents', 'createdMs = o.createdMs, since = o.since', 'o.since < n.since');
    for (const key of nameUnknownElements(database, 'incidents')) renewCause(database, key);
  },
};

/**
 * Groups an incident under the right cause after the incident's element has changed. A cause is a group of similar incidents at
 * one element, so the old cause no longer fits.
 */
function renewCause(database: Database, key: number): void {
  const insert = `INSERT OR IGNORE INTO main.causes (definition, element, errorType, cause, causeId)
    SELECT e.definition, element, errorType, causeOf(message),
      causeIdOf(processId || ' ' || elementId || ' ' || errorType || ' ' || causeOf(message))
    FROM main.incidents i JOIN main.elements e ON e.id = element JOIN main.definitions d ON d.key = e.definition
    JOIN main.processes p ON p.id = d.process WHERE i.key = ?`;
  const update = `UPDATE main.incidents AS i SET cause = c.id FROM main.causes c
    WHERE i.key = ? AND c.element = i.element AND c.errorType = i.errorType AND c.cause = causeOf(i.message)`;
  for (const statement of [insert, update]) database.prepare(statement).run(key);
}

async function restoreIncidents(restoration: Restoration): Promise<void> {
  const { tables, running, nowMs } = restoration;
  const { incidents, elementInstances } = tables;
  await restoration.each(running.incidents, (incident) => {
    const { key, value, createdMs } = incident;
    if (incidents.find(key) === undefined) {
      applyIncident(tables, restoration.eventOf(incident, 'CREATED', createdMs || nowMs));
      return;
    }
    countAround(tables, value.elementInstanceKey, value.processInstanceKey, 1);
    const element = elementInstances.find(value.elementInstanceKey);
    if (element !== undefined) elementInstances.change(element, { incident: key });
  });
  for await (const key of restoration.endedUnseen('incidents', `state = ${ACTIVE}`, running.incidents)) {
    const row = incidents.find(key);
    if (row !== undefined) incidents.change(row, { state: RESOLVED, until: running.position });
  }
}
