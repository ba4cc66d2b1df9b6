/** What can be searched: a table with the fields of its rows, of its filters and of its sorting. */
import type { GrantedPermissions, Permission } from '@grevy/protocol';
import type { Comparison, Filter, Json } from '../query.js';
import type { Database } from '../storage/sqlite.js';
import type { Condition, Field, Source } from './field.js';

export type { Condition } from './field.js';

/** What a caller needs to read a row. */
export interface RowPermission {
  readonly name: Permission;
  /** Where a row has the id that the permission is granted for; undefined if it can only be granted for all rows. */
  readonly resourceId: Source | undefined;
  /** Rows that the caller may read without that permission. */
  readonly otherwise?: (permissions: GrantedPermissions, database: Database) => Condition;
}

export interface Searchable {
  readonly table: string;
  /** Where the tenant of a row stands; undefined if rows belong to none. */
  readonly tenantId: Source | undefined;
  /** For rows that may belong to several: where the JSON list of them stands, null for all tenants. */
  readonly tenantIds?: Source;
  readonly permission: RowPermission;
  /** A condition that all rows fulfil, if the table has others as well. */
  readonly only?: string;
  /** What rows show; also for filters and sorting. */
  readonly fields: Readonly<Record<string, Field>>;
  /** What `find` looks for; `key` column unless the API's key is another one. */
  readonly keyField: string;
  /** Whether every partition has all rows, as of definitions. A search then asks one shard and merges nothing. */
  readonly isReplicated: boolean;
  /** Whether a search counts all that it finds before it answers, however many there are. */
  readonly hasExactTotal?: true;
  /** Shown with every row. */
  readonly constants: Readonly<Record<string, Json>>;
  /** Only for filters and sorting. */
  readonly hidden?: Readonly<Record<string, Field>>;
  /** Fields of rows that belong to this one: those of one filter hold for the same of them. */
  readonly related?: Readonly<Record<string, RelatedField>>;
  /** Filters by one of several texts: the JSON lists of them, null for none. What is not equal must be so for all of them. */
  readonly lists?: Readonly<Record<string, string>>;
  /** Quicker conditions for some of those lists. */
  readonly lookUps?: Readonly<Record<string, LookUp>>;
  /** Filters that are conditions of their own, by the value they are equal to. */
  readonly special?: Readonly<Record<string, (value: Json) => Condition>>;
  /** The process instance of a row, for filters by variable. */
  readonly variablesOf?: VariablesOf;
  /** The element instance of a row, for filters by local variable. */
  readonly localVariablesOf?: VariablesOf;
  /** A table of counters with some of the fields: exact totals for filters that use no others. */
  readonly counters?: { readonly table: string; readonly fields: Readonly<Record<string, Field>> };
  /**
   * Columns that refer to other tables and have an index: lists are sorted by what they refer to (`grouped-order.ts`). And
   * enumerations of which each value has many rows, or an index.
   */
  readonly groupedBy?: readonly string[];
  /** Only `find` shows them. */
  readonly whole?: Readonly<Record<string, Field>>;
}

/** Undefined if the comparison, or the filters that must hold beside it, do not allow it. */
export type LookUp = (
  database: Database,
  comparison: Comparison,
  filters: readonly Filter[],
) => Condition | undefined;

export interface VariablesOf {
  /** Column with the key of the process instance or element instance that has them. */
  readonly column: string;
  /** `scope` means all variables of one scope. The other two mean current variables, as `current-variables.ts` defines them. */
  readonly in: 'instance' | 'scopes around a task' | 'scope';
  /** Column with the key of the process instance. */
  readonly instance: string;
}

export interface RelatedField {
  readonly table: string;
  /** Column with the key of the row that it belongs to. */
  readonly owner: string;
  /** The index of that column, if there is one. */
  readonly index?: string;
  /** A condition that always holds for those that count. */
  readonly only?: Condition;
  readonly field: Field;
  /** Every related row has this field, so even a negative comparison of it asks for a related row that meets it. */
  readonly isQualifier?: true;
  /** The same field with fewer rows to look at, if the filters beside it allow that. */
  readonly narrowed?: (filters: readonly Filter[]) => Field | undefined;
}
