/** Reads the history tree of a process instance, either level by level or as a whole in the order in which its elements started. */
import type { HistoryPage } from '@grevy/api';
import { type Access, BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import type { ElementInstanceRow } from '../entities/element-instances/row.js';
import type { ElementRow } from '../entities/process-definitions/row.js';
import { READ_INSTANCES } from '../search/permissions.js';
import type { Database } from '../storage/sqlite.js';
import { LIFE_STATES, type UnknownOutcome } from '../storage/states.js';
import { hasNoValues, type QueryDefinition } from './query-definition.js';
import { dateOf, isVisible, keyOf, keyTextOf } from './result-rows.js';

export interface InstanceHistoryQuery {
  /** A process instance or an element instance. */
  readonly scopeKey: string;
  /** Whether the nested entries are listed too. This works only for a process instance. */
  readonly isWhole?: boolean;
  /** The key of the last entry that the caller has. Undefined for the first page. */
  readonly afterKey: string | undefined;
  readonly limit: number;
}

export const INSTANCE_HISTORY: QueryDefinition<InstanceHistoryQuery, HistoryPage> = {
  permission: READ_INSTANCES,
  run: instanceHistory,
  merge: (query, shards) => shards.askOwner(query.scopeKey, query),
  mask: hasNoValues,
};

interface HistoryRow extends ElementInstanceRow, UnknownOutcome, Pick<ElementRow, 'elementId' | 'name'> {
  readonly hasChildren: number;
}

export function instanceHistory(
  database: Database,
  { scopeKey, isWhole = false, afterKey, limit }: InstanceHistoryQuery,
  access: Access,
): HistoryPage {
  const scope = keyOf(scopeKey);
  const around = database
    .prepare<Pick<ElementInstanceRow, 'instance'>>('SELECT instance FROM elementInstances WHERE key = ?')
    .get(scope)?.instance;
  const instance = around ?? scope;
  if (!isVisible(database, keyTextOf(instance), access)) return { entries: [], hasMore: false };
  const rows = database
    .prepare<HistoryRow>(
      `SELECT i.*, elementId, name, EXISTS (
         SELECT 1 FROM elementInstances child WHERE child.instance = i.instance AND child.scope = i.key) AS hasChildren
       FROM elementInstances i JOIN elements e ON e.id = i.element
       WHERE instance = ? AND (? OR scope IS ?) AND i.key > ? ORDER BY i.key LIMIT ?`,
    )
    .all(
      instance,
      isWhole ? 1 : 0,
      around === undefined ? null : scope,
      afterKey === undefined ? 0 : keyOf(afterKey),
      limit + 1,
    );
  return {
    entries: rows.slice(0, limit).map((row) => ({
      elementInstanceKey: keyTextOf(row.key),
      scopeKey: keyTextOf(row.scope),
      elementId: row.elementId,
      elementName: row.name ?? row.elementId,
      type: BPMN_ELEMENT_TYPES[row.type] ?? 'UNSPECIFIED',
      state: LIFE_STATES[row.state] ?? 'ACTIVE',
      isOutcomeUnknown: row.isOutcomeUnknown === 1,
      hasIncident: row.incidents > 0,
      startDate: row.startedMs === 0 ? null : dateOf(row.startedMs),
      endDate: dateOf(row.endedMs),
      hasChildren: row.hasChildren === 1,
      calledProcessInstanceKey: keyTextOf(row.called),
    })),
    hasMore: rows.length > limit,
  };
}
