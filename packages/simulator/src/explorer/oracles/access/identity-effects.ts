/**
 * The access rules for commands that change identity data indirectly. For example, granting a predefined role creates
 * authorizations.
 */
import type { AnyRecord, RecordOf } from '@grevy/protocol';
import type { Rights } from './rights.js';

interface Context {
  readonly rights: Rights;
  readonly events: readonly AnyRecord[];
}

const PERMISSIONS: Readonly<Record<string, string>> = {
  CREATED: 'CREATE',
  UPDATED: 'UPDATE',
  DELETED: 'DELETE',
};

/**
 * A built-in role can be limited to certain processes, decisions or messages. This maps each resource type to the kind of limit
 * that applies to it.
 */
const SCOPE_KINDS: Readonly<Record<string, string>> = {
  PROCESS_DEFINITION: 'process',
  DECISION_DEFINITION: 'decision',
  MESSAGE: 'message',
};

/**
 * Whether granting or revoking a predefined ("ready") role was permitted. Each authorization that it changed must belong to the
 * role's owner, and lie within the role's scopes. The caller must also be permitted to change authorizations directly.
 */
export function changesReadyRole(
  { value: role }: RecordOf<'READY_ROLE'>,
  { rights, events }: Context,
): boolean {
  const isWithinScopes = (resourceType: string, resourceId: string): boolean =>
    !(resourceType in SCOPE_KINDS) ||
    role.scopes.some(
      ({ kind, id }) => kind === 'all' || (kind === SCOPE_KINDS[resourceType] && id === resourceId),
    );
  return events.every(
    ({ valueType, intent, value }) =>
      valueType !== 'AUTHORIZATION' ||
      (value.ownerType === role.ownerType &&
        value.ownerId === role.ownerId &&
        isWithinScopes(value.resourceType, value.resourceId) &&
        rights.has('AUTHORIZATION', PERMISSIONS[intent] ?? '')),
  );
}

export function changesOwnPassword(_event: RecordOf<'PASSWORD'>, { rights, events }: Context): boolean {
  return events.every(({ valueType, value }) => valueType !== 'USER' || value.username === rights.username);
}
