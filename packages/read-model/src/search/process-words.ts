/** Treats a bare search value that equals a process id as a filter by that process, as in `grevy instances order`. */
import type { Access } from '@grevy/protocol';
import type { Comparison, Filter } from '../query.js';
import type { Database } from '../storage/sqlite.js';
import { patternCondition } from './pattern.js';
import { processCondition } from './permissions.js';
import { isAmong, join, NEVER } from './sql-conditions.js';

/**
 * Rewrites a filter so that a plain search word which matches a process ID selects that process, instead of being searched in
 * variable values.
 */
export function withProcessWords(database: Database, filter: Filter, access: Access): Filter {
  if ('filters' in filter) {
    return { ...filter, filters: filter.filters.map((part) => withProcessWords(database, part, access)) };
  }
  if (filter.kind !== 'value' || filter.path !== undefined || filter.isDeep === true) return filter;
  const { comparison } = filter;
  const { sql, parameters } = join(
    [isNamed(comparison), processCondition(database, (column) => column, access)],
    'AND',
  );
  const isProcess = database.prepare(`SELECT 1 FROM processes WHERE ${sql}`).get(...parameters) !== undefined;
  return isProcess ? { kind: 'field', field: 'processDefinitionId', comparison } : filter;
}

function isNamed({ operator, value }: Comparison) {
  if (operator === '$like') return patternCondition('processId', value);
  return operator === '$eq' || operator === '$in' ? isAmong('processId', [value].flat().map(String)) : NEVER;
}
