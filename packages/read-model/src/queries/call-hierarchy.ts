/** Lists the callers of a process instance, from the root down to the instance itself. */
import { type Access, isPermitted } from '@grevy/protocol';
import type { ProcessInstanceRow } from '../entities/process-instances/row.js';
import { MAX_CALL_DEPTH } from '../limits.js';
import { READ_INSTANCES } from '../search/permissions.js';
import type { Database } from '../storage/sqlite.js';
import {
  type AboutInstance,
  askOwnerOfInstance,
  hasNoValues,
  type QueryDefinition,
} from './query-definition.js';
import { isVisible, keyOf, keyTextOf } from './result-rows.js';

export interface CallHierarchyEntry {
  readonly processInstanceKey: string;
  readonly processDefinitionKey: string;
  readonly processDefinitionName: string;
  readonly hasIncident: boolean;
}

export const CALL_HIERARCHY: QueryDefinition<AboutInstance, readonly CallHierarchyEntry[] | undefined> = {
  permission: READ_INSTANCES,
  run: callHierarchy,
  merge: askOwnerOfInstance,
  mask: hasNoValues,
};

export function callHierarchy(
  database: Database,
  { processInstanceKey }: AboutInstance,
  access: Access,
): readonly CallHierarchyEntry[] | undefined {
  if (!isVisible(database, processInstanceKey, access)) return undefined;
  return database
    .prepare<
      Pick<ProcessInstanceRow, 'key' | 'definition' | 'incidents'> & { processId: string; name: string }
    >(
      `WITH RECURSIVE callers (key, depth) AS (
         VALUES (?, 0) UNION ALL
         SELECT i.parent, depth + 1 FROM callers JOIN processInstances i ON i.key = callers.key
         WHERE i.parent IS NOT NULL AND depth < ${MAX_CALL_DEPTH})
       SELECT i.key, definition, processId, coalesce(d.name, processId) AS name, incidents
       FROM callers CROSS JOIN processInstances i ON i.key = callers.key JOIN processes p ON p.id = i.process
       LEFT JOIN definitions d ON d.key = i.definition ORDER BY depth DESC`,
    )
    .all(keyOf(processInstanceKey))
    .filter((row) => isPermitted(access.permissions, READ_INSTANCES, row.processId))
    .map((row) => ({
      processInstanceKey: keyTextOf(row.key),
      processDefinitionKey: keyTextOf(row.definition),
      processDefinitionName: row.name,
      hasIncident: row.incidents > 0,
    }));
}
