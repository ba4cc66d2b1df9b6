/** Turns a filter of the API into a condition. */
import type { Filter } from '../query.js';
import type { Database } from '../storage/sqlite.js';
import type { Plan } from './candidates.js';
import { fieldCondition } from './field-condition.js';
import { periodHint } from './period.js';
import { type RelatedComparison, relatedConditions } from './related-rows.js';
import type { Condition, Searchable } from './searchable.js';
import { join } from './sql-conditions.js';
import { businessValueCondition, variableCondition } from './variable-filters.js';

/**
 * Returns the SQL condition for the rows that meet all filters. The simple conditions are built first. They tell how many rows
 * remain as candidates, which decides how the more complex conditions are written.
 */
export function conditionOfAll(
  database: Database,
  entity: Searchable,
  filters: readonly Filter[],
  outerPlan: Plan,
): Condition {
  const conditions: Condition[] = [];
  let plan = outerPlan;
  let narrowing = 0;
  for (const stage of STAGES) {
    const ofStage = filters.filter((filter) => stageOf(entity, filter) === stage);
    if (ofStage.length === 0) continue;
    plan = { ...plan, candidates: plan.candidates.narrowedBy(conditions.slice(narrowing)) };
    narrowing = conditions.length;
    conditions.push(...conditionsOf(database, entity, ofStage, filters, plan));
    if (stage === 'own fields')
      conditions.push(periodHint(database, entity, ofStage, join(conditions, 'AND')));
  }
  const all = join(conditions, 'AND');
  const hasFewCandidates = all.triesRows === true && plan.candidates.fewCount !== undefined;
  return hasFewCandidates ? { ...all, hasFewCandidates } : all;
}

const STAGES = ['own fields', 'related rows', 'whole values', 'other values'] as const;

function stageOf(entity: Searchable, filter: Filter): (typeof STAGES)[number] {
  if (filter.kind === 'field')
    return entity.related?.[filter.field] === undefined ? 'own fields' : 'related rows';
  if ('filters' in filter) {
    const stages = new Set(filter.filters.map((part) => stageOf(entity, part)));
    return STAGES.findLast((stage) => stages.has(stage)) ?? 'own fields';
  }
  const isInside = filter.kind === 'value' && (filter.path !== undefined || filter.isDeep === true);
  return !isInside && ['$eq', '$in'].includes(filter.comparison.operator) ? 'whole values' : 'other values';
}

/**
 * Builds the conditions of some filters.
 * @param siblings all filters that must be met together with these
 */
function conditionsOf(
  database: Database,
  entity: Searchable,
  filters: readonly Filter[],
  siblings: readonly Filter[],
  plan: Plan,
): readonly Condition[] {
  const conditions: Condition[] = [];
  const related = new Map<string, RelatedComparison[]>();
  for (const filter of filters) {
    if (filter.kind !== 'field') {
      conditions.push(conditionOf(database, entity, filter, plan));
      continue;
    }
    const { field: name, comparison } = filter;
    const to = entity.related?.[name];
    if (to === undefined) {
      const lookedUp = entity.lookUps?.[name]?.(database, comparison, siblings);
      conditions.push(lookedUp ?? fieldCondition(database, entity, name, comparison));
    } else {
      const field = to.narrowed?.(siblings) ?? to.field;
      // Comparisons are grouped by related table, because those of one group must match the same row. Fields that apply to
      // different subsets of a table, such as open jobs and waiting jobs, form separate groups.
      const rows = `${to.table} ${to.only?.sql ?? ''}`;
      related.set(rows, [...(related.get(rows) ?? []), { to, field, name, comparison }]);
    }
  }
  for (const group of related.values()) conditions.push(...relatedConditions(database, entity, group, plan));
  return conditions;
}

function conditionOf(database: Database, entity: Searchable, filter: Filter, plan: Plan): Condition {
  switch (filter.kind) {
    case 'all':
      return conditionOfAll(database, entity, filter.filters, plan);
    case 'any':
      return join(
        filter.filters.map((part) => conditionOf(database, entity, part, plan)),
        'OR',
      );
    case 'variable':
      return variableCondition(database, entity, filter, plan);
    case 'value':
      return businessValueCondition(database, entity, filter, plan);
    case 'field':
      return conditionOfAll(database, entity, [filter], plan);
  }
}
