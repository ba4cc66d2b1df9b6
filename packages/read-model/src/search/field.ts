/** Describes the fields of the API and where the tables have them. One description serves results, filters and sorting. */
import { isOnCalendar } from '@grevy/api';
import { keyFromText, keyToText, type Key } from '@grevy/protocol';
import { QueryError, type Comparison, type Json } from '../query.js';
import type { Database, SqlValue } from '../storage/sqlite.js';
import type { ValueRange } from '../storage/variables/page-entries.js';

/** The SQL source of a field's value: either an expression over the table's own columns, or a lookup in another table. */
export type Source = string | Reference;

export interface Reference {
  readonly column: string;
  readonly table: string;
  /** The column of the other table that `column` refers to. */
  readonly key: string;
  readonly of: Source;
  /** Whether the column may be null, in which case the value is null too. */
  readonly isOptional?: true;
}

/** A part of a WHERE clause. The optional properties are what the choice of a query plan needs to know about it. */
export interface Condition {
  readonly sql: string;
  readonly parameters: readonly SqlValue[];
  /** Set if only rows of this small subset can meet the condition. */
  readonly subset?: Subset | undefined;
  /**
   * Whether the condition is checked row by row, with a lookup of each row's related rows, such as an instance's variables. The
   * alternative is to find the related rows first.
   */
  readonly triesRows?: boolean;
  /** Whether the condition checks only few rows, because its other parts are selective. */
  readonly hasFewCandidates?: boolean;
  /**
   * Whether a condition on `variables` needs a variable's full value, and not just the prefix that the index `variablesByValue`
   * stores.
   */
  readonly readsValue?: boolean;
  /**
   * A weaker form of this condition, which needs only the value prefixes in the index `variablesByValue`. It is used if this
   * condition needs a variable's full value (`readsValue`).
   */
  readonly indexed?: Condition | undefined;
  /**
   * Whether the index of values cannot narrow down which variables match, as when the search is for a field of an object or has
   * the pattern `*x*`.
   */
  readonly isBroad?: boolean;
  /**
   * Whether the condition tests variables for equality with complete values, and not for a prefix or a range. In that case, the
   * index returns the matches of each value sorted by process instance.
   */
  readonly isWholeValue?: boolean;
  /** Whether a condition on `variables` is a range of the index `numericVariables`. */
  readonly isNumericRange?: boolean;
  /**
   * Ranges in the index of members, outside of which no variable meets the condition. They are ranges of the numeric entries if
   * `isNumericRange` is set.
   */
  readonly ranges?: readonly ValueRange[] | undefined;
  /** Texts of which the JSON of every variable that meets the condition contains at least one. */
  readonly substrings?: readonly string[] | undefined;
}

/**
 * A named set of rows that stays small however long the history grows, and that has its own partial indexes. The indexes of the
 * set `open` do not return their rows in key order.
 */
export type Subset = 'active' | 'with incident' | 'open';

export interface Field {
  readonly source: Source;
  /** The names of an enumeration. The column stores the index of a name. */
  readonly names?: readonly string[];
  /** Whether the source is a condition, so that the field is true or false. */
  readonly isBoolean?: true;
  /** Whether the field is never null, which simplifies sorting. */
  readonly isRequired?: true;
  /**
   * Returns a redundant SQL condition that is true for all rows with this value. Adding it to a query lets SQLite use a partial
   * index.
   */
  readonly implied?: (value: SqlValue) => string | undefined;
  /** The small subset that all rows with this value belong to, if there is one. */
  readonly subsetOf?: (value: SqlValue) => Subset | undefined;
  /** A quicker condition for rows with exactly this value, if there is one. */
  readonly equals?: (value: SqlValue) => Condition;
  /** Builds all conditions on the field, if its column cannot be compared directly. */
  readonly compared?: (comparison: Comparison, database: Database, name: string) => Condition;
  /**
   * Returns a condition that uses an index to find the rows with one value of an enumeration. It is needed if the field's source
   * is not a plain column.
   */
  readonly groupCondition?: (value: number) => string;
  /** Whether the field has a partial index that covers only the rows in which it is not null. */
  readonly isIndexedWherePresent?: boolean;
  /**
   * A separate expression for sorting in ascending order. It is needed if rows without a value must come last, because SQLite
   * puts them first.
   */
  readonly ascending?: string;
  /** The expression for sorting, if the values of `source` have another order. */
  readonly sortedBy?: string;
  /** The source of the value in results, if it differs from the source for filters and sorting. */
  readonly shown?: Source;
  /** Converts a value of the API to its stored form. Undefined if no row can have the value. */
  toSql(value: string | number | boolean, name: string): SqlValue | undefined;
  toJson(value: SqlValue): Json;
}

export function refer(column: string, table: string, key: string, of: Source): Reference {
  return { column, table, key, of };
}

export function referOptionally(column: string, table: string, key: string, of: Source): Reference {
  return { column, table, key, of, isOptional: true };
}

export function text(source: Source): Field {
  return {
    source,
    toSql: (value) => String(value),
    toJson: (value) => (value === null ? null : String(value)),
  };
}

export function integer(source: Source): Field {
  return {
    source,
    toSql(value, name) {
      const number = Number(value);
      if (!Number.isFinite(number)) throw mismatch(name, 'a number', value);
      return number;
    },
    toJson: (value) => (value === null ? null : Number(value)),
  };
}

export function key(source: Source): Field {
  return {
    source,
    toSql(value, name) {
      if (!/^-?\d{1,25}$/.test(String(value))) throw mismatch(name, 'a key', value);
      return keyFromText(String(value));
    },
    toJson: (value) => (value === null ? null : keyToText(Number(value) as Key)),
  };
}

export function date(source: Source): Field {
  return {
    source,
    toSql(value, name) {
      const ms = Date.parse(String(value));
      if (Number.isNaN(ms) || !isOnCalendar(String(value)))
        throw mismatch(name, 'a date such as 2026-12-18T22:24:44.123Z', value);
      return ms;
    },
    toJson: (value) => (value === null ? null : dateText(Number(value))),
  };
}

export function boolean(condition: Source): Field {
  return {
    source: condition,
    isBoolean: true,
    toSql(value, name) {
      if (typeof value !== 'boolean') throw mismatch(name, 'true or false', value);
      return value ? 1 : 0;
    },
    toJson: (value) => value === 1,
  };
}

/**
 * Returns a boolean field whose condition is null for the rows to which it does not apply. Such rows match neither true nor
 * false.
 */
export function optionalBoolean(condition: Source): Field {
  return { ...boolean(condition), toJson: (value) => (value === null ? null : value === 1) };
}

/**
 * Returns a field whose column stores the index of a name.
 * @param names the names that the numbers of the column stand for
 */
export function enumeration(source: Source, names: readonly string[]): Field {
  return {
    source,
    names,
    toSql(value) {
      const index = names.indexOf(String(value));
      return index < 0 ? undefined : index;
    },
    toJson: (value) => (value === null ? null : (names[Number(value)] ?? null)),
  };
}

/** A field whose column has JSON text, and whose result is the parsed value. */
export function json(source: Source, absent: Json): Field {
  return {
    ...text(source),
    toJson: (value) => (value === null ? absent : (JSON.parse(String(value)) as Json)),
  };
}

/** Formats epoch milliseconds as an ISO 8601 date for the API. */
export function dateText(ms: number): string {
  return new Date(ms).toISOString();
}

function mismatch(name: string, expected: string, value: unknown): QueryError {
  return new QueryError(`Expected '${name}' to be ${expected}, but was ${JSON.stringify(value)}.`);
}

/**
 * SQL for the value of a field in a row of `table`. A subquery qualifies the outer column with its table, because both tables may
 * have a column of that name.
 */
export function valueOf(source: Source, table: string): string {
  if (typeof source === 'string') return source;
  const { column, of } = source;
  return `(SELECT ${valueOf(of, source.table)} FROM ${source.table} WHERE ${source.table}.${source.key} = ${table}.${column})`;
}

/** Converts the key of a special filter to a number that is safe to write into SQL. */
export function keyLiteral(value: Json): string {
  return String(keyFromText(String(value)) ?? -1);
}
