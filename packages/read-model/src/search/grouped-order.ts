/**
 * Reads lists that are sorted by a value from another table, such as the process name. SQLite would sort all rows for that. This
 * module sorts the processes instead, and then reads the rows of one process after the other through an index.
 */
import { manyRows } from '../storage/many-rows.js';
import type { Database, SqlValue } from '../storage/sqlite.js';
import { behind, type Criterion } from './cursor.js';
import { valueOf } from './field.js';
import type { KeyPage, SortedKey } from './keys.js';
import type { Condition, Searchable } from './searchable.js';
import { ALWAYS, join } from './sql-conditions.js';
import { compareValues } from './value-order.js';

/**
 * Whether the search's first sort criterion allows reading the results one group at a time, such as one process after the other.
 */
export function isGrouped({ groupedBy }: Searchable, [first]: readonly Criterion[]): boolean {
  return first?.of !== undefined && groupedBy?.includes(first.of.column) === true;
}

export function keysByGroups(
  database: Database,
  { table }: Searchable,
  matching: Condition,
  [first, ...others]: readonly Criterion[],
  { start, from = 0, limit }: KeyPage,
): SortedKey[] {
  if (first?.of === undefined) return [];
  const column = first.of.column;
  const values = others.map(({ value }, index) => `${value} AS s${index + 1}`).join(', ');
  // When only active rows are searched, it is faster to read those few rows from their partial index and sort them. A `+` before
  // a sort column keeps SQLite from using that column's index instead.
  const sign = matching.subset === 'active' ? '+' : '';
  const sorting = others
    .map(({ value, isDescending }) => `${sign}${value}${isDescending ? ' DESC' : ''}`)
    .join(', ');
  const reader = (place: Condition): Read => {
    const { sql, parameters } = join([matching, place], 'AND');
    const select = (group: string) =>
      database.prepare<SortedKey>(
        `SELECT key, ${values} FROM ${table} WHERE ${group} AND ${sql} ORDER BY ${sorting} LIMIT ?`,
      );
    const { groupCondition } = first;
    if (groupCondition !== undefined)
      return (group, rows) => select(groupCondition(Number(group))).all(...parameters, rows);
    const statement = select(`${column} = ?`);
    return (group, rows) => statement.all(group, ...parameters, rows);
  };
  const readAll = reader(ALWAYS);
  const [startValue = null, ...otherValues] = start ?? [];
  const readBehind = start === undefined ? readAll : reader(behind(others, otherValues));
  const found: SortedKey[] = [];
  for (const { value, groups } of valuesOf(database, first)) {
    const distance =
      start === undefined ? 1 : compareValues(value, startValue) * (first.isDescending ? -1 : 1);
    if (distance < 0) continue;
    const read = distance === 0 ? readBehind : readAll;
    const wanted = from + limit - found.length;
    const rows = firstRows(firstGroups(groups, wanted, read, others), wanted, read, others);
    if (groups.length > 1) rows.sort((one, other) => compareRows(one, other, others));
    found.push(...rows.slice(0, wanted).map((row) => ({ ...row, s0: value })));
    if (found.length >= from + limit) break;
  }
  return found.slice(from);
}

type Read = (group: SqlValue, rows: number) => SortedKey[];

/**
 * Sorts the groups by their first row, and returns the first `wanted` groups. The first `wanted` rows overall must all be in
 * these groups.
 */
function firstGroups(
  groups: readonly SqlValue[],
  wanted: number,
  read: Read,
  order: readonly Criterion[],
): readonly SqlValue[] {
  if (groups.length <= wanted) return groups;
  return groups
    .flatMap((group) => read(group, 1).map((row) => ({ group, row })))
    .sort((one, other) => compareRows(one.row, other.row, order))
    .slice(0, wanted)
    .map(({ group }) => group);
}

/**
 * Reads enough rows to include the first `wanted` rows across all groups. It reads a few rows of each group first, and reads more
 * only from the groups that may still contribute.
 */
function firstRows(
  groups: readonly SqlValue[],
  wanted: number,
  read: Read,
  order: readonly Criterion[],
): SortedKey[] {
  const few = Math.ceil((2 * wanted) / groups.length);
  if (few >= wanted) return groups.flatMap((group) => read(group, wanted));
  const begins = groups.map((group) => ({ group, rows: read(group, few) }));
  const last = begins.flatMap(({ rows }) => rows).sort((one, other) => compareRows(one, other, order))[
    wanted - 1
  ];
  return begins.flatMap(({ group, rows }) => {
    const end = rows.length < few ? undefined : rows.at(-1);
    const isEnough = end === undefined || (last !== undefined && compareRows(end, last, order) >= 0);
    return isEnough ? rows : read(group, wanted);
  });
}

interface ValueOfGroups {
  readonly value: SqlValue;
  /** The keys of the referenced rows, such as processes, that have this sort value. */
  readonly groups: SqlValue[];
}

/**
 * Reads the table that the sort criterion refers to. Returns its distinct sort values in order, each with the keys of the rows
 * that have the value.
 */
function valuesOf(database: Database, { of, isDescending }: Criterion): readonly ValueOfGroups[] {
  if (of === undefined) return [];
  const direction = isDescending ? 'DESC' : 'ASC';
  const sorted: ValueOfGroups[] = [];
  const columns = { id: of.key, value: valueOf(of.of, of.table) };
  for (const { id, value } of manyRows<{ id: SqlValue; value: SqlValue }>(
    database,
    columns,
    `FROM ${of.table} ORDER BY value ${direction}`,
    [],
  )) {
    const last = sorted.at(-1);
    if (last !== undefined && last.value === value) last.groups.push(id);
    else sorted.push({ value, groups: [id] });
  }
  return sorted;
}

function compareRows(one: SortedKey, other: SortedKey, order: readonly Criterion[]): number {
  for (const [index, { isDescending }] of order.entries()) {
    const name = `s${index + 1}` as const;
    const difference = compareValues(one[name] ?? null, other[name] ?? null);
    if (difference !== 0) return isDescending ? -difference : difference;
  }
  return 0;
}
