/** Selects the items of a batch operation: the entities that its filter matches and that the operation can change (ADR 124). */
import { type RowOf, RUNNING_INSTANCE_STATES } from '@grevy/api';
import {
  type Access,
  type BatchOperationItem,
  type BatchOperationType,
  type Key,
  keyFromText,
  NO_KEY,
} from '@grevy/protocol';
import { SELECTED_ITEMS_PER_PAGE } from '../limits.js';
import type { Comparison, EntityKind, Filter, Page, PageRequest } from '../query.js';
import type { ReadModel } from '../read-model.js';
import { selectingAccess } from './selecting-access.js';

type Items = AsyncGenerator<readonly BatchOperationItem[], void, undefined>;

/** Yields the pages of the rows that match a filter, in key order. */
type Search = <Kind extends EntityKind>(
  kind: Kind,
  filter: Filter,
) => AsyncGenerator<readonly RowOf<Kind>[], void, undefined>;

const IS_ACTIVE = equals('state', 'ACTIVE');
export const IS_RUNNING = field('state', { operator: '$in', value: RUNNING_INSTANCE_STATES });
const HAS_INCIDENT = equals('hasIncident', true);

const CHANGEABLE_INSTANCES = {
  // Only root instances are selected, because the engine rejects canceling a called instance, which ends with its root.
  CANCEL_PROCESS_INSTANCE: all(
    IS_RUNNING,
    field('parentProcessInstanceKey', { operator: '$exists', value: false }),
  ),
  DELETE_PROCESS_INSTANCE: field('state', { operator: '$in', value: ['COMPLETED', 'TERMINATED'] }),
  MIGRATE_PROCESS_INSTANCE: IS_RUNNING,
  MODIFY_PROCESS_INSTANCE: IS_ACTIVE,
  RESUME_PROCESS_INSTANCE: equals('state', 'SUSPENDED'),
  SUSPEND_PROCESS_INSTANCE: IS_ACTIVE,
} as const;

/**
 * Yields each item that the caller may change once, page by page.
 * @param filter a filter of decision instances or of jobs if the operation is about those, and otherwise of process instances
 * @throws {QueryError} as a search with the filter does
 */
export async function* selectItems(
  readModel: ReadModel,
  type: BatchOperationType,
  filter: Filter,
  access: Access,
): Items {
  const search: Search = (kind, matching) =>
    pagesOf(readModel, kind, matching, selectingAccess(access, kind, type, filter));
  if (type === 'DELETE_DECISION_INSTANCE') {
    for await (const rows of search('decision-instances', filter)) {
      yield rows.map((row) => itemOf(row.decisionEvaluationInstanceKey, row));
    }
  } else if (type === 'UPDATE_JOB') {
    for await (const rows of search(
      'jobs',
      all(filter, field('endTime', { operator: '$exists', value: false })),
    )) {
      yield rows.map((row) => itemOf(row.jobKey, row));
    }
  } else if (type === 'RESOLVE_INCIDENT') {
    yield* incidentsWithin(search, all(filter, IS_ACTIVE, HAS_INCIDENT), causeConditions(filter));
  } else {
    for await (const rows of search('process-instances', all(filter, CHANGEABLE_INSTANCES[type]))) {
      yield rows.map((row) => itemOf(row.processInstanceKey, row));
    }
  }
}

/** Returns the number of items that `selectItems` would yield. */
export async function countItems(
  readModel: ReadModel,
  type: keyof typeof CHANGEABLE_INSTANCES | 'RESOLVE_INCIDENT',
  filter: Filter,
  access: Access,
): Promise<number> {
  if (type === 'RESOLVE_INCIDENT') {
    let count = 0;
    for await (const items of selectItems(readModel, type, filter, access)) count += items.length;
    return count;
  }
  const page = { kind: 'offset', from: 0, limit: 1 } as const;
  const query = {
    filter: all(filter, CHANGEABLE_INSTANCES[type]),
    sort: [],
    page,
    maxTotal: Number.MAX_SAFE_INTEGER - 1,
  };
  return (
    await readModel.search(
      'process-instances',
      query,
      selectingAccess(access, 'process-instances', type, filter),
    )
  ).totalItems;
}

/**
 * Extracts the conditions on `incidentCauseId` from a filter on instances, and converts them to conditions on incidents. An
 * instance's incidents with other causes are then not selected.
 */
function causeConditions(filter: Filter): readonly Filter[] {
  if (filter.kind === 'all') return filter.filters.flatMap(causeConditions);
  return filter.kind === 'field' && filter.field === 'incidentCauseId'
    ? [field('causeId', filter.comparison)]
    : [];
}

/** The active incidents of the matching instances and of all that they have called, directly or not. */
async function* incidentsWithin(search: Search, instances: Filter, conditions: readonly Filter[]): Items {
  const visited = new Set<string>();
  const pending = [instances];
  for (let filter = pending.pop(); filter !== undefined; filter = pending.pop()) {
    for await (const rows of search('process-instances', filter)) {
      const keys = rows.map((row) => row.processInstanceKey).filter((key) => !visited.has(key));
      if (keys.length === 0) continue;
      for (const key of keys) visited.add(key);
      const among = { operator: '$in', value: keys } as const;
      const active = all(field('processInstanceKey', among), equals('state', 'ACTIVE'), ...conditions);
      for await (const incidents of search('incidents', active)) {
        yield incidents.map((row) => itemOf(row.incidentKey, row));
      }
      pending.push(all(field('parentProcessInstanceKey', among), HAS_INCIDENT));
    }
  }
}

export async function* pagesOf<Kind extends EntityKind>(
  readModel: ReadModel,
  kind: Kind,
  filter: Filter,
  access: Access,
): AsyncGenerator<readonly RowOf<Kind>[], void, undefined> {
  const limit = SELECTED_ITEMS_PER_PAGE;
  for (let page: PageRequest = { kind: 'offset', from: 0, limit }; ;) {
    const { items, endCursor }: Page<RowOf<Kind>> = await readModel.search(
      kind,
      { filter, sort: [], page, maxTotal: 0 },
      access,
    );
    if (items.length > 0) yield items;
    if (items.length < limit || endCursor === null) return;
    page = { kind: 'after', cursor: endCursor, limit };
  }
}

/**
 * Builds an item of a batch operation.
 * @param name the item's key. For one decision of an evaluation, it is followed by a dash and the decision's number.
 */
function itemOf(
  name: string,
  { processInstanceKey, tenantId }: { readonly processInstanceKey: string | null; readonly tenantId: string },
): BatchOperationItem {
  const [key = '', decisionNumber = 0] = name.split('-');
  return {
    itemKey: keyOf(key),
    decisionNumber: Number(decisionNumber),
    processInstanceKey: keyOf(processInstanceKey ?? ''),
    tenantId,
    messageType: 'NONE',
  };
}

function keyOf(text: string): Key {
  return keyFromText(text) ?? NO_KEY;
}

export function equals(name: string, value: string | boolean): Filter {
  return field(name, { operator: '$eq', value });
}

function field(name: string, comparison: Comparison): Filter {
  return { kind: 'field', field: name, comparison };
}

function all(...filters: readonly Filter[]): Filter {
  return { kind: 'all', filters };
}
