/** Turns a filter of the API into a condition. */
import type { Filter } from '../query.js';
import type { Database } from '../storage/sqlite.js';
import { fieldCondition } from './field-condition.js';
import { type RelatedComparison, relatedConditions } from './related-rows.js';
import type { Condition, Searchable } from './searchable.js';
import { join } from './sql-conditions.js';
import { businessValueCondition, variableCondition } from './variable-filters.js';

/**
 * @param areLookedUp whether variables and other related rows are always looked up first, to find their owners. Otherwise they are
 *   looked up only if they are few, and each row is tried if they are many.
 */
export function conditionOf(
  database: Database,
  entity: Searchable,
  filter: Filter,
  areLookedUp: boolean,
): Condition {
  switch (filter.kind) {
    case 'all':
      return allOf(database, entity, filter.filters, areLookedUp);
    case 'any':
      return join(
        filter.filters.map((part) => conditionOf(database, entity, part, areLookedUp)),
        'OR',
      );
    case 'variable':
      return variableCondition(database, entity, filter, areLookedUp);
    case 'value':
      return businessValueCondition(database, entity, filter, areLookedUp);
    case 'field':
      return allOf(database, entity, [filter], areLookedUp);
  }
}

function allOf(
  database: Database,
  entity: Searchable,
  filters: readonly Filter[],
  areLookedUp: boolean,
): Condition {
  const conditions: Condition[] = [];
  const related = new Map<string, RelatedComparison[]>();
  for (const filter of filters) {
    if (filter.kind !== 'field') {
      conditions.push(conditionOf(database, entity, filter, areLookedUp));
      continue;
    }
    const { field: name, comparison } = filter;
    const to = entity.related?.[name];
    if (to === undefined) {
      const lookedUp = entity.lookUps?.[name]?.(database, comparison, filters);
      conditions.push(lookedUp ?? fieldCondition(database, entity, name, comparison));
    } else {
      const field = to.narrowed?.(filters) ?? to.field;
      // Fields that count different rows of one table, such as open jobs and waiting jobs, are separate conditions.
      const rows = `${to.table} ${to.only?.sql ?? ''}`;
      related.set(rows, [...(related.get(rows) ?? []), { to, field, name, comparison }]);
    }
  }
  for (const group of related.values())
    conditions.push(...relatedConditions(database, entity, group, areLookedUp));
  return join(conditions, 'AND');
}
