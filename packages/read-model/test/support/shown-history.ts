// What searches show of the process instances in a read model, whatever numbers its dictionaries have given to names.
import { FULL_ACCESS } from '@grevy/protocol';
import { ENTITIES } from '../../src/entities/entities.js';
import { HISTORY_TABLES } from '../../src/restoring/older-file/merged-tables.js';
import type { Database } from '../../src/storage/sqlite.js';
import { EVERYTHING } from '@grevy/test-support/read-model/scenario';
import { search } from '@grevy/test-support/read-model/search';

const KINDS = [
  'process-definitions',
  'process-instances',
  'element-instances',
  'variables',
  'incidents',
  'jobs',
  'user-tasks',
] as const;

export function shownHistory(database: Database) {
  const query = { filter: EVERYTHING, sort: [], page: { kind: 'offset', from: 0, limit: 10_000 } } as const;
  const rows = KINDS.map((kind) => [kind, search(database, ENTITIES[kind], query, FULL_ACCESS).items]);
  const flows = database
    .prepare('SELECT instance, elementId, taken FROM takenFlows JOIN elements ON id = element ORDER BY 1, 2')
    .all();
  const sizes = HISTORY_TABLES.map((table) => [
    table,
    database.prepare(`SELECT count(*) AS n FROM ${table}`).get()?.['n'],
  ]);
  return { ...Object.fromEntries(rows), flows, sizes: Object.fromEntries(sizes) };
}
