/**
 * Finds variables by their value, with an index. Reading the row of each index entry may cost a disk read, because the rows are
 * scattered over the file. So the matches are first counted in the index alone. Only if the lookup is worthwhile are the rows
 * read, in key order.
 */
import {
  ENTRIES_PER_CANDIDATE,
  ENTRIES_PER_ROW,
  FEW_LOOKED_UP_ROWS,
  MAX_TRIED_ROWS,
  ROWS_PER_LOOK_UP,
} from '../limits.js';
import { expectScan, IS_PASSED, IS_READ, requireRows, rowsLeft, withinRows } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import {
  rowsByValue,
  selectMembers,
  selectMembersByValue,
  unionOf,
  variablesWithKeys,
} from '../storage/variables/relations.js';
import type { Plan } from './candidates.js';
import { countOf } from './count.js';
import type { Condition } from './field.js';
import { ALWAYS, indexedPart, join, NEVER } from './sql-conditions.js';

/**
 * Finds the variables that match a condition through the index of variable values, and returns them as `foundVariables` does.
 * Returns undefined if it is cheaper to check the variables of each candidate row of the search.
 * @param instance the column of the candidate rows that holds the process instance key
 * @throws {LongSearch} if a plan with `isLookingUp` would exceed its limit of rows
 */
export function lookedUpVariables(
  database: Database,
  variable: Condition,
  { candidates, isLookingUp }: Plan,
  instance: string,
): Condition | undefined {
  const listed = (limit: number) => withinRows(limit, () => listedVariables(database, variable, limit));
  const few = listed(FEW_LOOKED_UP_ROWS);
  if (few !== undefined) return few;
  const { fewCount } = candidates;
  if (fewCount !== undefined) {
    if (variable.isBroad === true) return undefined;
    // The index contains each variable's process instance, so the variables of other instances are skipped without reading their
    // rows.
    const { sql, parameters } = candidates.select(instance);
    const ofCandidates = (column: string) =>
      join([{ sql: `${column} IN (${sql})`, parameters }, variable], 'AND');
    // If there are few matching index entries, scanning them all is cheaper than one index lookup per candidate instance. The
    // unary plus in the SQL stops SQLite from choosing those lookups.
    const areFew = (keys: Condition) => passesAtMost(database, keys, ENTRIES_PER_CANDIDATE * fewCount);
    if (variable.isWholeValue !== true)
      return areFew(indexedKeys(variable))
        ? foundVariables(indexedKeys(ofCandidates('+instance')), variable)
        : undefined;
    // The pages of members do not name the instance, so the documents of the candidates are read instead.
    const rows = keysOfRows(ofCandidates(areFew(keysOfRows(variable)) ? '+instance' : 'instance'));
    return foundVariables(unionOf(rows, selectMembers('key', ofCandidates('instance'))), variable);
  }
  if (variable.isBroad === true) expectScan();
  if (!isLookingUp) return listed(MAX_TRIED_ROWS);
  const rows = countOfEntries(database, indexedKeys(variable), rowsLeft() / ROWS_PER_LOOK_UP);
  requireRows(rows * ROWS_PER_LOOK_UP);
  return candidates.countWithin(rows / 2) === undefined
    ? foundVariables(indexedKeys(variable), variable)
    : undefined;
}

/**
 * Looks up the variables that match the condition, and returns them as `foundVariables` does. Returns undefined if there are
 * more than `limit`.
 */
export function listedVariables(
  database: Database,
  variable: Condition,
  limit: number,
): Condition | undefined {
  const { sql, parameters } = indexedKeys(variable);
  const { n = 0, keys = '[]' } =
    database
      .prepare<{ n: number; keys: string }>(
        `SELECT count(*) AS n, json_group_array(key) AS keys FROM (${sql} LIMIT ?)`,
      )
      .get(...parameters, limit + 1) ?? {};
  if (n > limit) return undefined;
  if (n === 0) return NEVER;
  return foundVariables({ sql: 'SELECT value AS key FROM json_each(?)', parameters: [keys] }, variable);
}

/** Adds a subquery to a condition on the rows of variables, so that the matching rows are read in the order of their keys. */
export function withIndexedKeys(variable: Condition): Condition {
  const { sql, parameters } = keysOfRows(variable);
  const isListed = { sql: `variables.key IN (${sql})`, parameters };
  return variable.readsValue === true ? join([isListed, variable], 'AND') : isListed;
}

/**
 * Returns the variables that the index has found and that meet the whole condition, as the SQL that follows FROM. It ends with a
 * WHERE clause, to which the caller may add conditions.
 */
function foundVariables(keys: Condition, variable: Condition): Condition {
  const { sql, parameters } = variable.readsValue === true ? variable : ALWAYS;
  const from = variablesWithKeys(`SELECT key AS wanted FROM (${keys.sql}) ORDER BY 1 LIMIT -1`);
  return { sql: `${from} WHERE ${IS_READ} AND ${sql}`, parameters: [...keys.parameters, ...parameters] };
}

function indexedKeys(variable: Condition): Condition {
  const { ranges, substrings, isNumericRange = false } = variable;
  const members = selectMembersByValue('key', {
    ...indexedPart(variable),
    ranges,
    substrings,
    isNumericRange,
  });
  return unionOf(keysOfRows(variable), members);
}

function keysOfRows(variable: Condition): Condition {
  const { sql, parameters } = indexedPart(variable);
  return { sql: `SELECT key FROM ${rowsByValue(variable)} WHERE ${IS_PASSED} AND ${sql}`, parameters };
}

/** Counts the matching index entries, and stops one entry after the limit. */
function countOfEntries(database: Database, { sql, parameters }: Condition, limit: number): number {
  const last = limit === Infinity ? -1 : Math.max(0, Math.floor(limit)) + 1;
  return countOf(database, { sql: `${sql} LIMIT ?`, parameters: [...parameters, last] });
}

/** Whether a lookup scans at most this many index entries, including the entries that do not match. */
function passesAtMost(database: Database, keys: Condition, entries: number): boolean {
  const count = withinRows(entries / ENTRIES_PER_ROW, () => countOfEntries(database, keys, entries));
  return count !== undefined && count <= entries;
}
