/** What a search asks for, once its request has been read. */

export type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

export type Comparison =
  | {
      readonly operator: '$eq' | '$neq' | '$gt' | '$gte' | '$lt' | '$lte';
      readonly value: string | number | boolean;
    }
  | { readonly operator: '$exists'; readonly value: boolean }
  | { readonly operator: '$in' | '$notIn'; readonly value: readonly (string | number | boolean)[] }
  /** `*` any characters, `?` one, `\` escapes; it matches the whole value. */
  | { readonly operator: '$like'; readonly value: string };

/**
 * What a row must be like; the parts of `all` hold together, of `any` at least one. No parts: `all` lets everything
 * through, `any` nothing.
 *
 * Fields are those of the contract's filters and sorts. Incidents also have `withinProcessInstanceKey` and
 * `withinElementInstanceKey` (only `$eq`): incidents in there or in what was called from there.
 */
export type Filter =
  | { readonly kind: 'field'; readonly field: string; readonly comparison: Comparison }
  /** A variable of the instance (or of the scope, for element instances) with this JSON text; a local one is of a user task. */
  | {
      readonly kind: 'variable';
      readonly name: string;
      readonly comparison: Comparison;
      readonly isLocal?: true;
      /** As in `ValueFilter`. A pattern then does not match the hidden part of an ended task's former value. */
      readonly maskedNames?: string;
    }
  | ValueFilter
  | { readonly kind: 'all' | 'any'; readonly filters: readonly Filter[] };

/**
 * A business value of a process instance. The operands are plain text, not JSON: `42` matches the number and the string. It is
 * a kind of its own so that an older broker fails on it, instead of ignoring the path.
 */
export interface ValueFilter {
  readonly kind: 'value';
  /** A variable and fields within it, joined by dots. Without it: the business id, a tag or any variable. */
  readonly path?: string | undefined;
  /** Without a path, whether values within objects and lists count too. */
  readonly isDeep?: boolean | undefined;
  readonly comparison: ValueComparison;
  /** A regular expression for the names of masked variables. Neither they nor copies of their values match. */
  readonly maskedNames?: string;
}

export type ValueComparison = Comparison & {
  /** The time zone of dates and times without an offset. With it, a date also equals the times within it. */
  readonly timeZone?: string | undefined;
};

export interface SortField {
  readonly field: string;
  readonly order: 'ASC' | 'DESC';
}

export type PageRequest =
  | { readonly kind: 'offset'; readonly from: number; readonly limit: number }
  | { readonly kind: 'after' | 'before'; readonly cursor: string; readonly limit: number };
