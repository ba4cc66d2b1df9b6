/**
 * Grants a ready role (a predefined set of permissions) to an owner, or revokes it (spec 32 §5). Partition 1 checks the caller's
 * permissions for each resulting change.
 */
import { type RoleScope, scopesOf } from '@grevy/identity';
import { NO_KEY, type Permission, VALUE_TYPES } from '@grevy/protocol';
import type { UnaryCommand } from '../command.js';
import { invalidArgument } from '../errors.js';
import { isUnstored, requireAllIdentities, sendIdentityCommand } from '../identity/identity-commands.js';
import type { RequestedReadyRole } from '../identity/identity-settings.js';
import { violationsOfReadyRole } from '../identity/ready-role-values.js';

export const grantReadyRole = readyRoleCommand('GRANT', 'AUTHORIZATION.CREATE');
export const revokeReadyRole = readyRoleCommand('REVOKE', 'AUTHORIZATION.DELETE');

/** Builds the grant or revoke command, which resolves to the scopes in which it changed something. */
function readyRoleCommand(
  intent: 'GRANT' | 'REVOKE',
  permission: Permission,
): UnaryCommand<RequestedReadyRole, readonly RoleScope[]> {
  return {
    permission,
    execute: async (request, caller, services) => {
      requireAllIdentities(caller);
      const violations = [...violationsOfReadyRole(request)];
      if (violations.length > 0) throw invalidArgument(`${violations.join('. ')}.`);
      const { role, ownerType, ownerId } = request;
      const value = VALUE_TYPES.READY_ROLE.value.create({
        role,
        ownerType,
        ownerId,
        scopes: scopesOf(request),
        isExternal: isUnstored(ownerType, services),
      });
      const command = { valueType: 'READY_ROLE', intent, key: NO_KEY, value } as const;
      return (await sendIdentityCommand<'READY_ROLE'>(command, caller, services)).value.scopes;
    },
  };
}
