/** Combines the filter of a search with the conditions for the rows that the caller may see. */
import type { Access } from '@grevy/protocol';
import type { Filter } from '../query.js';
import { IS_READ } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import { Candidates } from './candidates.js';
import { conditionOfAll } from './condition.js';
import { withProcessWords } from './process-words.js';
import { ALWAYS, join } from './sql-conditions.js';
import type { Condition, Searchable } from './searchable.js';
import { allTenantsCondition, tenantCondition } from './tenants.js';
import { permissionCondition } from './permissions.js';

/**
 * Builds the SQL condition for the rows that match the filter and that the caller may see.
 * @param isLookingUp whether to start from the index of related rows, such as variables, even if many of them match
 */
export function matchingCondition(
  database: Database,
  entity: Searchable,
  filter: Filter,
  access: Access,
  isLookingUp = false,
): Condition {
  const only = entity.only === undefined ? ALWAYS : { sql: entity.only, parameters: [] };
  const tenants = tenantCondition(database, entity.tenantId, access, entity.table);
  const allTenants = allTenantsCondition(entity.tenantIds, access);
  const permitted = permissionCondition(database, entity.permission, access, entity.table);
  const candidates = new Candidates(database, entity.table, join([tenants, permitted], 'AND'));
  const filters = [withProcessWords(database, filter, access)];
  const wanted = conditionOfAll(database, entity, filters, { candidates, isLookingUp });
  return join([{ sql: IS_READ, parameters: [] }, only, wanted, tenants, allTenants, permitted], 'AND');
}
