/** Conditions for the rows that the caller has the permission to read (spec 32 §4). */
import {
  type Access,
  isPermitted,
  type Permission,
  permittedIds,
  scopeOfPermission,
  withScopes,
} from '@grevy/protocol';
import type { Database } from '../storage/sqlite.js';
import type { Condition, Source } from './field.js';
import { within } from './referred-rows.js';
import type { RowPermission } from './searchable.js';
import { ALWAYS, isAmong, join, NEVER } from './sql-conditions.js';
import { tenantCondition } from './tenants.js';

export const READ_DEFINITIONS = 'PROCESS_DEFINITION.READ_PROCESS_DEFINITION';
export const READ_INSTANCES = 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE';

/**
 * Returns the condition for the rows that the caller's permissions allow.
 * @param table the name of the table, if its rows may be checked one by one
 */
export function permissionCondition(
  database: Database,
  { name, resourceId, otherwise }: RowPermission,
  { permissions }: Access,
  table?: string,
): Condition {
  const ids = permittedIds(permissions, name);
  if (ids === undefined || permissions.kind === 'all') return ALWAYS;
  const byId =
    resourceId === undefined || ids.length === 0
      ? NEVER
      : within(database, resourceId, (id) => isAmong(id, ids), table);
  return join([byId, otherwise?.(permissions, database) ?? NEVER], 'OR');
}

/**
 * Returns a condition for the rows of the processes whose instances the caller may read, by tenant and by permission.
 * @param ofProcess returns the source that leads from a row to a column of the table `processes`
 */
export function processCondition(
  database: Database,
  ofProcess: (column: string) => Source,
  access: Access,
): Condition {
  const permission = { name: READ_INSTANCES, resourceId: ofProcess('processId') } as const;
  return join(
    [
      tenantCondition(database, ofProcess('tenantId'), access),
      permissionCondition(database, permission, access),
    ],
    'AND',
  );
}

/**
 * Returns an access that shows only the processes on which the caller has the given permission, with their definitions and
 * instances.
 */
export function narrowedToProcessesWith(access: Access, permission: Permission): Access {
  const { permissions } = access;
  if (permissions.kind === 'all') return access;
  const scope = scopeOfPermission(permissions, permission);
  const scopes = [
    [READ_DEFINITIONS, scope],
    [READ_INSTANCES, scope],
  ] as const;
  return { ...access, permissions: withScopes(permissions, scopes) };
}

export function seesEveryProcess({ tenants, permissions }: Access): boolean {
  return (
    tenants.kind === 'all' &&
    isPermitted(permissions, READ_DEFINITIONS) &&
    isPermitted(permissions, READ_INSTANCES)
  );
}
