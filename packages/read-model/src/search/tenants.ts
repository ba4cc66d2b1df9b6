/** Only what belongs to the tenants of the one who asks. */
import type { Database } from '../storage/sqlite.js';
import type { Condition } from './entity.js';
import { within } from './condition.js';
import { ALWAYS } from './sql-conditions.js';
import type { Source } from './field.js';

/**
 * @param source of the tenant in the rows of a table
 * @param table its name, if the rows may be tried one after the other
 */
export function tenantCondition(
  database: Database,
  source: Source | undefined,
  tenantIds: readonly string[] | undefined,
  table?: string,
): Condition {
  if (tenantIds === undefined || source === undefined) return ALWAYS;
  const list = tenantIds.map(() => '?').join(', ');
  const condition = (tenantId: string) => ({ sql: `${tenantId} IN (${list})`, parameters: tenantIds });
  return within(database, source, condition, table);
}

/**
 * For rows of several tenants: who may not see all of them sees nothing, for the row's numbers would tell of the others.
 * @param source of the JSON list, null for all tenants
 */
export function allTenantsCondition(
  source: Source | undefined,
  tenantIds: readonly string[] | undefined,
): Condition {
  if (tenantIds === undefined || source === undefined) return ALWAYS;
  if (typeof source !== 'string') {
    const { sql, parameters } = allTenantsCondition(source.of, tenantIds);
    return {
      sql: `${source.column} IN (SELECT ${source.key} FROM ${source.table} WHERE ${sql})`,
      parameters,
    };
  }
  const others = `SELECT 1 FROM json_each(${source}) WHERE value NOT IN (${tenantIds.map(() => '?').join(', ')})`;
  return { sql: `(${source} IS NOT NULL AND NOT EXISTS (${others}))`, parameters: tenantIds };
}
