/** Searches the wait states of all running instances. Wait states have no table of their own, but are a view of six tables. */
import { type Access, BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import { PROCESS_ID, TENANT_ID } from '../../entities/shared-fields.js';
import { MAX_COUNTED_ROWS } from '../../limits.js';
import { type Page, type Query, QueryError, type Row } from '../../query.js';
import { countOf } from '../../search/count.js';
import { behind, type Criterion, cursorText, cursorValues } from '../../search/cursor.js';
import { key, text, valueOf } from '../../search/field.js';
import { refuseLimit } from '../../search/limit.js';
import { matchingCondition } from '../../search/matching.js';
import { READ_INSTANCES } from '../../search/permissions.js';
import type { Searchable } from '../../search/searchable.js';
import { ALWAYS, join } from '../../search/sql-conditions.js';
import { compareValues } from '../../search/value-order.js';
import { manyRows } from '../../storage/many-rows.js';
import type { Database, SqlValue } from '../../storage/sqlite.js';
import { ACTIVE } from '../../storage/states.js';
import { maskEachEntry, type QueryDefinition } from '../query-definition.js';
import { WAIT_KINDS, type WaitKind } from './wait-kinds.js';

export interface WaitStatesQuery extends Pick<Query, 'filter' | 'sort' | 'page'> {
  /**
   * Whether this query goes to one of several shards, which then returns all rows that it could contribute to the merged page.
   */
  readonly isPart?: true;
}

export interface PlacedWaitState {
  readonly processInstanceKey: string;
  readonly waitState: Row;
  /** The values that the list is sorted by. */
  readonly place: readonly (string | number | null)[];
}

export const WAIT_STATES: QueryDefinition<WaitStatesQuery, Page<PlacedWaitState>> = {
  permission: READ_INSTANCES,
  run(database, query, access) {
    const part = firstWaitStates(database, query, access);
    return query.isPart === true ? part : mergedPage(query, [part]);
  },
  merge: async (query, shards) => mergedPage(query, await shards.askAll({ ...query, isPart: true })),
  mask: async (page, query, masking) => ({ ...page, items: await maskEachEntry(page.items, query, masking) }),
};

/**
 * Returns SQL for the wait states of one kind. They belong to element instances, or to process instances that wait for a listener
 * or an event sub-process. `CROSS JOIN` makes SQLite keep the given order of tables, so that each join is a look-up by key.
 */
function rowsOf({ waitStateType, table, hasInstanceColumn, isAwaited }: WaitKind, kind: number): string {
  const select = (instance: string) => `
    SELECT ${kind} AS kind, '${waitStateType}' AS waitStateType, s.key AS awaited, s.elementInstance,
      ${hasInstanceColumn ? 's.instance' : instance} AS instance, coalesce(p.root, p.key) AS root, p.process`;
  return `
    ${select('i.instance')}, e.elementId, i.type FROM ${table} s
    CROSS JOIN elementInstances i ON i.key = s.elementInstance CROSS JOIN elements e ON e.id = i.element
    CROSS JOIN processInstances p ON p.key = i.instance WHERE ${isAwaited} AND i.state = ${ACTIVE}
    UNION ALL ${select('s.elementInstance')}, n.processId, ${BPMN_ELEMENT_TYPES.indexOf('PROCESS')} FROM ${table} s
    CROSS JOIN processInstances p ON p.key = s.elementInstance CROSS JOIN processes n ON n.id = p.process
    WHERE ${isAwaited} AND p.state = ${ACTIVE}`;
}

const VIEW = `(${WAIT_KINDS.map(rowsOf).join(' UNION ALL ')}) AS waitStates`;

const FIELDS: Searchable = {
  table: 'waitStates',
  tenantId: TENANT_ID,
  permission: { name: READ_INSTANCES, resourceId: PROCESS_ID },
  keyField: 'elementInstanceKey',
  isReplicated: false,
  fields: {
    rootProcessInstanceKey: key('root'),
    processInstanceKey: key('instance'),
    elementInstanceKey: {
      ...key('elementInstance'),
      // The condition also filters by the process instance, so that it can use an index. Most of the searched tables have no
      // index by element instance.
      equals: (value) => ({
        sql: 'elementInstance = ? AND instance = coalesce((SELECT instance FROM elementInstances WHERE key = ?), ?)',
        parameters: [value, value, value],
      }),
    },
    elementId: text('elementId'),
    elementType: text(`('${JSON.stringify(BPMN_ELEMENT_TYPES)}' ->> type)`),
    tenantId: text(TENANT_ID),
    bpmnProcessId: text(PROCESS_ID),
    waitStateType: text('waitStateType'),
  },
};

/** Returns one read model's wait states from the cursor, or from the first row, up to the end of the requested page. */
function firstWaitStates(database: Database, query: WaitStatesQuery, access: Access): Page<PlacedWaitState> {
  const { filter, page } = query;
  refuseLimit(page.limit);
  const matching = matchingCondition(database, FIELDS, filter, access);
  const order = orderOf(query);
  const start = page.kind === 'offset' ? ALWAYS : behind(order, cursorValues(page.cursor, order.length));
  const { sql, parameters } = join([matching, start], 'AND');
  const fields = Object.entries(FIELDS.fields);
  const sorting = order.map(({ value, isDescending }) => `${value}${isDescending ? ' DESC' : ''}`);
  const limit = skippedBy(query) + page.limit;
  const rows = manyRows<{ kind: number; awaited: number; shown: string; place: string }>(
    database,
    {
      kind: 'kind',
      awaited: 'awaited',
      shown: jsonText(fields.map(([, { source }]) => valueOf(source, FIELDS.table))),
      place: jsonText(order.map(({ value }) => value)),
    },
    `FROM (SELECT * FROM ${VIEW} WHERE ${sql} ORDER BY ${sorting.join(', ')} LIMIT ?) AS waitStates`,
    [...parameters, limit],
  );
  const items = rows.map(({ kind, awaited, shown, place }) => {
    const values = JSON.parse(shown) as readonly SqlValue[];
    const row = Object.fromEntries(
      fields.map(([name, field], at) => [name, field.toJson(values[at] ?? null)]),
    );
    const details = WAIT_KINDS[kind]?.detailsOf(database, awaited) ?? null;
    return {
      processInstanceKey: String(row.processInstanceKey),
      waitState: { ...row, details },
      place: JSON.parse(place) as PlacedWaitState['place'],
    };
  });
  const total =
    page.kind === 'offset' && items.length < limit
      ? items.length
      : countOf(database, {
          sql: `SELECT 1 FROM ${VIEW} WHERE ${matching.sql} LIMIT ${MAX_COUNTED_ROWS + 1}`,
          parameters: matching.parameters,
        });
  return {
    items,
    totalItems: Math.min(total, MAX_COUNTED_ROWS),
    hasMoreTotalItems: total > MAX_COUNTED_ROWS,
    startCursor: null,
    endCursor: null,
  };
}

/**
 * Returns SQL that builds a JSON array as plain text. Appending `''` keeps SQLite from nesting it as an array when it becomes
 * part of other JSON.
 */
function jsonText(expressions: readonly string[]): string {
  return `json_array(${expressions.join(', ')}) || ''`;
}

function mergedPage(query: WaitStatesQuery, pages: readonly Page<PlacedWaitState>[]): Page<PlacedWaitState> {
  const order = orderOf(query);
  const sorted = pages
    .flatMap(({ items }) => items)
    .sort((one, other) => {
      for (const [at, { isDescending }] of order.entries()) {
        const difference = compareValues(one.place[at] ?? null, other.place[at] ?? null);
        if (difference !== 0) return isDescending ? -difference : difference;
      }
      return 0;
    });
  const items = sorted.slice(skippedBy(query), skippedBy(query) + query.page.limit);
  if (query.page.kind === 'before') items.reverse();
  const cursorOf = (item: PlacedWaitState | undefined) =>
    item === undefined ? null : cursorText(item.place);
  return {
    items,
    totalItems: pages.reduce((sum, { totalItems }) => sum + totalItems, 0),
    hasMoreTotalItems: pages.some(({ hasMoreTotalItems }) => hasMoreTotalItems),
    startCursor: cursorOf(items[0]),
    endCursor: cursorOf(items.at(-1)),
  };
}

function skippedBy({ page }: WaitStatesQuery): number {
  return page.kind === 'offset' ? page.from : 0;
}

/**
 * Returns the sort order. It ends with three columns that together identify a wait state, so that there are no ties, even between
 * partitions.
 */
function orderOf({ sort, page }: WaitStatesQuery): readonly Criterion[] {
  const criterion = (value: string, isDescending: boolean): Criterion => ({
    value,
    isDescending: isDescending !== (page.kind === 'before'),
    isRequired: true,
  });
  const wanted = sort.map(({ field, order }) => {
    const source = FIELDS.fields[field]?.source;
    if (typeof source !== 'string') throw new QueryError(`There is no field '${field}' to sort by.`);
    return criterion(source, order === 'DESC');
  });
  return [...wanted, ...['elementInstance', 'kind', 'awaited'].map((column) => criterion(column, false))];
}
