/** Restores the process definitions that were deployed in a gap. */
import { HISTORY, PRESENT, type Restoring } from '../../restoring/restoring.js';
import { applyDraining, applyProcess } from './projection.js';
import type { ProcessDefinitionTables } from './row.js';

export const PROCESS_DEFINITION_RESTORING: Restoring<ProcessDefinitionTables> = {
  isDeployed: true,
  fromState: async (restoration) => {
    const { tables, running } = restoration;
    await restoration.project(running.processes, 'CREATED', applyProcess);
    tables.database.exec('DELETE FROM drainingDefinitions');
    for (const value of running.drainingDefinitions) applyDraining(tables, value, true);
  },
  olderRows: {
    processes: { kind: 'numbered', id: 'id', uniqueKey: ['processId', 'tenantId'] },
    definitions: HISTORY,
    drainingDefinitions: PRESENT,
    elements: { kind: 'numbered', id: 'id', uniqueKey: ['definition', 'elementId'] },
    inboundElements: HISTORY,
  },
  // Take element names and types from the older file. If a definition was deleted during a gap in the history, the current file
  // has only the ids of its elements.
  completeRows: (database) =>
    database.exec(`
      UPDATE main.elements AS n SET name = o.name, type = o.type, source = o.source, target = o.target
      FROM older.elements o WHERE (o.definition, o.elementId) = (n.definition, n.elementId) AND n.type IS NULL`),
};
