/** Only what belongs to the tenants of the one who asks. */
import type { Access } from '@grevy/protocol';
import type { Database } from '../storage/sqlite.js';
import type { Source } from './field.js';
import { within } from './referred-rows.js';
import type { Condition } from './searchable.js';
import { ALWAYS } from './sql-conditions.js';

/**
 * @param source of the tenant in the rows of a table
 * @param table its name, if the rows may be tried one after the other
 */
export function tenantCondition(
  database: Database,
  source: Source | undefined,
  access: Access,
  table?: string,
): Condition {
  if (access.tenants.kind === 'all' || source === undefined) return ALWAYS;
  const { tenantIds } = access.tenants;
  const list = tenantIds.map(() => '?').join(', ');
  const condition = (tenantId: string) => ({ sql: `${tenantId} IN (${list})`, parameters: tenantIds });
  return within(database, source, condition, table);
}

/**
 * For rows of several tenants: who may not see all of them sees nothing, for the row's numbers would tell of the others.
 * @param source of the JSON list, null for all tenants
 */
export function allTenantsCondition(source: Source | undefined, access: Access): Condition {
  if (access.tenants.kind === 'all' || source === undefined) return ALWAYS;
  const { tenantIds } = access.tenants;
  if (typeof source !== 'string') {
    const { sql, parameters } = allTenantsCondition(source.of, access);
    return {
      sql: `${source.column} IN (SELECT ${source.key} FROM ${source.table} WHERE ${sql})`,
      parameters,
    };
  }
  const others = `SELECT 1 FROM json_each(${source}) WHERE value NOT IN (${tenantIds.map(() => '?').join(', ')})`;
  return { sql: `(${source} IS NOT NULL AND NOT EXISTS (${others}))`, parameters: tenantIds };
}
