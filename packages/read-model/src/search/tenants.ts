/** Conditions for the rows that belong to the caller's tenants. */
import type { Access } from '@grevy/protocol';
import type { Database } from '../storage/sqlite.js';
import type { Source } from './field.js';
import { within } from './referred-rows.js';
import type { Condition } from './searchable.js';
import { ALWAYS } from './sql-conditions.js';

/**
 * Returns the SQL condition for the rows of the caller's tenants.
 * @param source the column, or the reference to another table, that gives a row's tenant
 * @param table the name of the table, if its rows may be checked one by one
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
 * Returns the access condition for rows that aggregate several tenants. A caller may see such a row only with access to all of
 * its tenants.
 * @param source the column with the row's tenants as a JSON list, where null means all tenants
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
