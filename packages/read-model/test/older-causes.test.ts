// The incidents of an older read model are grouped like those that come up after the upgrade.
import { FULL_ACCESS } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { causeIdOf } from '../src/entities/incidents/cause.js';
import { incidentGroups } from '../src/queries/incident-groups.js';
import { openDatabase } from '../src/storage/open-database.js';
import { SCHEMA_STEPS } from '../src/storage/schema.js';

it('regroups the incidents of version 7, and puts an uncaught error at its task', () => {
  const database = openDatabase(':memory:', SCHEMA_STEPS.slice(0, 7));
  database.exec(`
    INSERT INTO processes VALUES (1, 'order', 'a');
    INSERT INTO definitions (key, process, version, resourceName, isDeleted) VALUES (3, 1, 1, '', 0);
    INSERT INTO elements (id, definition, elementId) VALUES (1, 3, 'charge'), (2, 3, 'NO_CATCH_EVENT_FOUND');
    INSERT INTO elementInstances (key, instance, element, type, startedMs, since, state, incidents, cardinality)
      VALUES (20, 10, 1, 1, 1, 1, 0, 1, 0);
    INSERT INTO causes VALUES (1, 3, 1, 2, 'no #a#f'), (2, 3, 1, 2, 'no b#c#'), (3, 3, 2, 6, 'not caught');
    INSERT INTO incidents (key, instance, elementInstance, element, errorType, message, messageHash, cause, createdMs, since, state)
      VALUES (31, 11, NULL, 1, 2, 'no 1a2f', 1, 1, 1, 1, 0), (32, 12, NULL, 1, 2, 'no b3c4', 2, 2, 1, 1, 0),
        (33, 10, 20, 2, 6, 'not caught', 3, 3, 1, 1, 0);
    ${SCHEMA_STEPS.slice(7).join('')}`);

  const query = { processDefinitionKey: undefined, recentSince: '2026-01-01T00:00:00Z', limit: 9 };
  expect(incidentGroups(database, query, FULL_ACCESS)).toMatchObject([
    { elementId: 'charge', cause: 'no #', causeId: causeIdOf('order charge 2 no #'), activeIncidents: 2 },
    { elementId: 'charge', cause: 'not caught', activeIncidents: 1 },
  ]);
  database.close();
});
