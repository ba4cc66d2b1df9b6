/** Which sequence flows were taken, and how often. */
import type { TakenFlow } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import { added, combined } from '../merging/combined-rows.js';
import { hasNoValues, type QueryDefinition } from './query-definition.js';
import { isDefinitionVisible, isVisible, keyOf } from './result-rows.js';
import type { Database } from '../storage/sqlite.js';
import { READ_INSTANCES } from '../search/permissions.js';

export interface SequenceFlowsQuery {
  readonly of: { readonly processDefinitionKey: string } | { readonly processInstanceKey: string };
}

export const SEQUENCE_FLOWS: QueryDefinition<SequenceFlowsQuery, readonly TakenFlow[]> = {
  permission: READ_INSTANCES,
  run: sequenceFlows,
  merge: async (query, shards) => {
    const { of } = query;
    if ('processInstanceKey' in of) {
      return shards.askOwner(of.processInstanceKey, query);
    }
    const flows = await shards.askAll(query);
    return combined(flows, ({ sequenceFlowId }) => sequenceFlowId, added('taken'));
  },
  mask: hasNoValues,
};

export function sequenceFlows(
  database: Database,
  { of }: SequenceFlowsQuery,
  access: Access,
): readonly TakenFlow[] {
  const rows = 'processInstanceKey' in of ? ofInstance(of.processInstanceKey) : ofDefinition();
  return rows.map((row) => ({ sequenceFlowId: row.elementId, taken: row.taken }));

  function ofInstance(processInstanceKey: string) {
    if (!isVisible(database, processInstanceKey, access)) return [];
    // The counts are summed by element id, because a migrated instance may have taken the same flow in several versions.
    return database
      .prepare<{ elementId: string; taken: number }>(
        `SELECT elementId, sum(taken) AS taken FROM takenFlows f JOIN elements e ON e.id = f.element
         WHERE instance = ? AND f.taken > 0 GROUP BY elementId ORDER BY min(f.element)`,
      )
      .all(keyOf(processInstanceKey));
  }

  function ofDefinition() {
    if (!('processDefinitionKey' in of)) return [];
    if (!isDefinitionVisible(database, of.processDefinitionKey, access)) return [];
    return database
      .prepare<{ elementId: string; taken: number }>(
        'SELECT elementId, n AS taken FROM elements e JOIN flowCounts c ON c.element = e.id WHERE definition = ? AND n > 0',
      )
      .all(keyOf(of.processDefinitionKey));
  }
}
