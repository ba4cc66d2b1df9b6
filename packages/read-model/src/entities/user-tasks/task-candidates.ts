/** Finds the open user tasks of candidate users or groups through the table `openTaskCandidates`. */
import { MAX_LOOKED_UP_TASKS } from '../../limits.js';
import type { Comparison, Filter, Json } from '../../query.js';
import type { LookUp } from '../../search/searchable.js';
import { isAmong } from '../../search/sql-conditions.js';
import { hasEnded, USER_TASK_STATES } from './row.js';

export function openTasksOf(kind: 'group' | 'user'): LookUp {
  return (database, comparison, filters) => {
    const names = valuesOf(comparison)?.map(String);
    if (names === undefined || !filters.some(asksForOpenTasks)) return undefined;
    const { sql, parameters } = isAmong('name', names);
    const tasks = `SELECT task FROM openTaskCandidates WHERE isUser = ${Number(kind === 'user')} AND ${sql}`;
    const beyondLimit = database.prepare(`${tasks} LIMIT 1 OFFSET ${MAX_LOOKED_UP_TASKS}`).get(...parameters);
    return beyondLimit === undefined ? { sql: `userTasks.key IN (${tasks})`, parameters } : undefined;
  };
}

function asksForOpenTasks(filter: Filter): boolean {
  if (filter.kind !== 'field' || filter.field !== 'state') return false;
  const states = valuesOf(filter.comparison);
  return states !== undefined && !USER_TASK_STATES.some((state) => hasEnded(state) && states.includes(state));
}

/** The values that a comparison asks for. Undefined if the comparison does not list them. */
function valuesOf({ operator, value }: Comparison): readonly Json[] | undefined {
  if (operator === '$in') return value;
  return operator === '$eq' ? [value] : undefined;
}
