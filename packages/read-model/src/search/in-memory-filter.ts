/** Applies filters to rows in memory. That blocks the thread which serves all callers, so the work of one search has a budget. */
import { type CountSteps, holds, like } from '@grevy/api/compared-values';
import { MAX_IN_MEMORY_STEPS, STEPS_PER_COMPARISON, STEPS_PER_PATTERN_CHARACTER } from '../limits.js';
import { type Comparison, type Filter, type Json, QueryError, type Row } from '../query.js';

/** Returns a predicate for the rows of one search. The predicate throws a `QueryError` when the budget is used up. */
export function inMemoryFilter(filter: Filter): (row: Row) => boolean {
  let usedSteps = 0;
  return rowTest(filter, (steps) => {
    usedSteps += steps;
    if (usedSteps > MAX_IN_MEMORY_STEPS)
      throw new QueryError('The filter takes too many steps. Use fewer conditions or simpler patterns.');
  });
}

function rowTest(filter: Filter, countSteps: CountSteps): (row: Row) => boolean {
  switch (filter.kind) {
    case 'all':
    case 'any': {
      const tests = filter.filters.map((each) => rowTest(each, countSteps));
      return (row) => tests[filter.kind === 'all' ? 'every' : 'some']((test) => test(row));
    }
    case 'field': {
      const test = valueTest(filter.comparison, countSteps);
      return (row) => {
        countSteps(STEPS_PER_COMPARISON);
        return test(row[filter.field] ?? null);
      };
    }
    // Rows that are filtered in memory have no variables.
    case 'variable':
    case 'value':
      return () => false;
  }
}

function valueTest(comparison: Comparison, countSteps: CountSteps): (value: Json) => boolean {
  if (comparison.operator === '$like') {
    countSteps(comparison.value.length * STEPS_PER_PATTERN_CHARACTER);
    const matches = like(comparison.value, countSteps);
    return (value) => typeof value === 'string' && matches(value);
  }
  if (comparison.operator !== '$in' && comparison.operator !== '$notIn')
    return (value) => holds(value, comparison);
  const listed = new Set<Json>(comparison.value);
  return (value) => listed.has(value) === (comparison.operator === '$in');
}
