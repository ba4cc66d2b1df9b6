/** Restores active incidents. An incident that the engine no longer has is resolved. */
import { endOlderRows, UNTIL_NOW, updateFromOlder } from '../../restoring/older-file/merge-statements.js';
import type { Restoration } from '../../restoring/restoration.js';
import { HISTORY, type Restoring } from '../../restoring/restoring.js';
import { HOUR_MS } from '../../storage/column-values.js';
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
      lowerBounds: `SELECT * FROM older.incidentCounts
        UNION ALL SELECT definition, createdMs / ${HOUR_MS}, count(*)
        FROM main.incidents JOIN main.elements ON id = element GROUP BY 1, 2`,
    },
  },
  trimOlderFile: (older) =>
    endOlderRows(older, 'incidents', `state = ${ACTIVE}`, `state = ${RESOLVED}, ${UNTIL_NOW}`),
  completeRows: (database) =>
    updateFromOlder(database, 'incidents', 'createdMs = o.createdMs, since = o.since', 'o.since < n.since'),
};

function restoreIncidents(restoration: Restoration): void {
  const { tables, running, nowMs } = restoration;
  const { incidents, elementInstances } = tables;
  const living = restoration.each(running.incidents, (incident) => {
    const { key, value, createdMs } = incident;
    if (incidents.find(key) === undefined) {
      applyIncident(tables, restoration.eventOf(incident, 'CREATED', createdMs || nowMs));
      return;
    }
    countAround(tables, value.elementInstanceKey, value.processInstanceKey, 1);
    const element = elementInstances.find(value.elementInstanceKey);
    if (element !== undefined) elementInstances.change(element, { incident: key });
  });
  for (const key of restoration.endedUnseen('incidents', `state = ${ACTIVE}`, living)) {
    const row = incidents.find(key);
    if (row !== undefined) incidents.change(row, { state: RESOLVED, until: running.position });
  }
}
