/** Filters rows by the rows that belong to them, such as process instances by their incidents. */
import { FEW_LOOKED_UP_ROWS } from '../limits.js';
import type { Comparison } from '../query.js';
import { IS_READ, isReadFrom } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import type { Plan } from './candidates.js';
import { areFew } from './count.js';
import { compare } from './field-condition.js';
import type { Condition, Field } from './field.js';
import type { RelatedField, Searchable } from './searchable.js';
import { ALWAYS, join, NEVER, not, tried } from './sql-conditions.js';

export interface RelatedComparison {
  readonly to: RelatedField;
  readonly field: Field;
  readonly name: string;
  readonly comparison: Comparison;
}

/**
 * Builds the SQL conditions on related rows, such as an instance's incidents. Normally, one and the same related row must meet
 * all comparisons on its table. If all comparisons are negative, such as `$neq`, the rule is instead that no related row has an
 * excluded value. An entity without related rows meets that rule too.
 */
export function relatedConditions(
  database: Database,
  entity: Searchable,
  group: readonly RelatedComparison[],
  plan: Plan,
): readonly Condition[] {
  const conditionOn = ({ field, name, comparison }: RelatedComparison) =>
    compare(database, field, name, comparison);
  const excluded = group.flatMap((each) => {
    const comparison = each.to.isQualifier === true ? undefined : excludedBy(each.comparison);
    return comparison === undefined ? [] : [{ ...each, comparison }];
  });
  if (excluded.length === group.length) {
    // With a negated condition, every candidate result has to be read anyway. Looking up the matching related rows first would
    // only add work, so that plan is not forced.
    return excluded.map((each) =>
      not(relatedCondition(database, entity, each.to, [conditionOn(each)], { ...plan, isLookingUp: false })),
    );
  }
  const [first] = group;
  return first === undefined
    ? []
    : [relatedCondition(database, entity, first.to, group.map(conditionOn), plan)];
}

/** The values that a negative comparison excludes; undefined for a positive one. */
function excludedBy({ operator, value }: Comparison): Comparison | undefined {
  if (operator === '$neq') return { operator: '$eq', value };
  if (operator === '$notIn') return { operator: '$in', value };
  return value === false && (operator === '$exists' || operator === '$eq')
    ? { operator, value: true }
    : undefined;
}

/**
 * Builds the SQL condition on related rows. If few related rows match, which is assumed for active rows and rows with an
 * incident, they are looked up first. Otherwise the related rows of each candidate are checked.
 */
function relatedCondition(
  database: Database,
  entity: Searchable,
  to: RelatedField,
  conditions: readonly Condition[],
  plan: Plan,
): Condition {
  const { table, owner, only = ALWAYS, index } = to;
  const all = join([only, ...conditions], 'AND');
  // SQLite cannot use a named partial index for a condition that is always false.
  if (all.sql === NEVER.sql) return NEVER;
  // Make SQLite use the index on the column that refers to the parent row, such as a variable's process instance. With any other
  // index, it would also read the rows of all other parents.
  const byOwner = index === undefined ? '' : ` INDEXED BY ${index}`;
  if (all.subset === undefined && !paysToLookUp(database, table, all, plan)) {
    const ofCandidate = `${isReadFrom(table)} AND ${table}.${owner} = ${entity.table}.key`;
    return tried(`${table}${byOwner} WHERE ${ofCandidate} AND ${all.sql}`, all.parameters);
  }
  const hasIncident = conditions.some(({ subset }) => subset === 'with incident');
  const rows = hasIncident && to.indexWithIncident ? `${table} INDEXED BY ${to.indexWithIncident}` : table;
  return {
    sql: `${entity.table}.key IN (SELECT ${owner} FROM ${rows} WHERE ${IS_READ} AND ${all.sql})`,
    parameters: all.parameters,
    // If only active related rows match, only active parent rows can match: an active job, for example, belongs to an active
    // instance.
    subset: all.subset === 'active' ? 'active' : undefined,
  };
}

/**
 * Returns whether it is cheaper to first find all rows of `table` that meet the condition than to test the condition for each
 * candidate result of the search.
 */
export function paysToLookUp(
  database: Database,
  table: string,
  condition: Condition,
  { candidates, isLookingUp }: Plan,
): boolean {
  if (areFew(database, table, condition, FEW_LOOKED_UP_ROWS)) return true;
  const { fewCount } = candidates;
  // Looking up a related row by an index may cost a disk read for each row. Checking the candidate results in order costs less
  // per row, because their related rows lie close together on disk. So the lookup is chosen only if it finds at most half as many
  // rows as there are candidates.
  if (fewCount !== undefined) return areFew(database, table, condition, fewCount / 2);
  return isLookingUp || areFew(database, table, condition);
}
