/**
 * What the queries of problems have in common. They run periodically, so they return counts and names, and at most the beginning
 * of an error message.
 */
import type { Access } from '@grevy/protocol';
import { processCondition, READ_INSTANCES } from '../../search/permissions.js';
import { ofProcess } from '../../entities/shared-fields.js';
import type { Condition } from '../../search/field.js';
import type { Database } from '../../storage/sqlite.js';
import { hasNoValues, type PeriodicQuery, type QueryDefinition } from '../query-definition.js';

export interface ProblemGroupsQuery extends PeriodicQuery {
  /** The maximum number of groups from each shard. */
  readonly limit: number;
  /** The incidents whose causes the caller needs to recognize. Only the query for incident causes reads this. */
  readonly incidentKeys?: readonly string[];
}

/**
 * A count of the incidents, jobs or instances that have one problem, for one process version in one shard of the read model. The
 * caller adds up the counts of all versions and shards.
 */
export interface ProblemGroup {
  readonly tenantId: string;
  readonly processDefinitionId: string;
  readonly processName: string | null;
  readonly count: number;
  readonly oldestMs: number;
}

/** The columns that describe a process, for a statement that joins `definitions d` and `processes p`. */
export const PROCESS_COLUMNS = 'p.tenantId, p.processId AS processDefinitionId, d.name AS processName';

export function problemGroupsQuery<Group, Query = ProblemGroupsQuery>(
  run: (database: Database, query: Query, visible: Condition) => readonly Group[],
): QueryDefinition<Query, readonly Group[]> {
  return {
    permission: READ_INSTANCES,
    run: (database: Database, query: Query, access: Access) =>
      run(database, query, processCondition(database, ofProcess, access)),
    merge: async (query, shards) => (await shards.askAll(query)).flat(),
    mask: hasNoValues,
  };
}
