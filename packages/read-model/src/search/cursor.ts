/** A cursor is the place of a row in a sorted list. It consists of the row's sort values and its key, as opaque text. */
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import { QueryError } from '../query.js';
import type { SqlValue } from '../storage/sqlite.js';
import type { Condition } from './searchable.js';
import type { Reference } from './field.js';

/** One criterion of an order; the last one is always unique. */
export interface Criterion {
  /** The SQL expression by which the rows are sorted. */
  readonly value: string;
  readonly isDescending: boolean;
  readonly isRequired: boolean;
  readonly isIndexedWherePresent?: boolean;
  /** Set if the sort value is in another table. It describes how the sorted rows refer to that table. */
  readonly of?: Reference;
  /**
   * For an enumeration, returns the condition for one value. The value is written into the SQL, so that SQLite can use a partial
   * index.
   */
  readonly groupCondition?: (value: number) => string;
}

export function cursorText(values: readonly SqlValue[]): string {
  return Buffer.from(JSON.stringify(values)).toString('base64');
}

/**
 * Decodes the values of a cursor.
 * @param count the number of values that the cursor must have, or undefined for any number
 * @throws {QueryError} for an invalid cursor
 */
export function cursorValues(cursor: string, count: number | undefined): readonly SqlValue[] {
  const values = tryParseJson(Buffer.from(cursor, 'base64').toString());
  if (
    !Array.isArray(values) ||
    (count !== undefined && values.length !== count) ||
    !values.every(isSqlValue)
  ) {
    throw new QueryError('The cursor does not belong to this search.');
  }
  return values;
}

function isSqlValue(value: unknown): value is SqlValue {
  return value === null || typeof value === 'string' || typeof value === 'number';
}

/** A condition for the rows after a cursor. Null comes first in ascending order, as SQLite sorts it. */
export function behind(order: readonly Criterion[], values: readonly SqlValue[]): Condition {
  const [criterion, ...others] = order;
  const [value = null, ...otherValues] = values;
  if (criterion === undefined) return { sql: '0', parameters: [] };
  const { value: expression, isDescending, isRequired } = criterion;
  const rest = behind(others, otherValues);
  if (value === null) {
    const same = `(${expression} IS NULL AND ${rest.sql})`;
    const sql = isDescending ? same : `(${expression} IS NOT NULL OR ${same})`;
    return { sql, parameters: rest.parameters };
  }
  const operator = isDescending ? '<' : '>';
  if (others.length === 0) return { sql: `${expression} ${operator} ?`, parameters: [value] };
  const orNull = isDescending && !isRequired ? ` OR ${expression} IS NULL` : '';
  const after = `(${expression} ${operator} ?${orNull} OR (${expression} = ? AND ${rest.sql}))`;
  const parameters = [value, value, ...rest.parameters];
  if (orNull !== '') return { sql: after, parameters };
  // The range is redundant, but it lets an index scan start at the cursor.
  return { sql: `(${expression} ${operator}= ? AND ${after})`, parameters: [value, ...parameters] };
}
