/**
 * Grants a ready role (a predefined set of permissions) to an owner, or revokes it (spec 32 §5). Partition 1 checks the caller's
 * permissions for each resulting change.
 */
import { type RoleScope, scopesOf } from '@grevy/identity';
import type { Permission } from '@grevy/protocol';
import type { UnaryCommand } from '../command.js';
import { invalidArgument } from '../errors.js';
import { isUnstored, requireAllIdentities, sendIdentityCommand } from '../identity/identity-commands.js';
import type { RequestedReadyRole } from '../identity/identity-settings.js';
import { violationsOfReadyRole } from '../identity/ready-role-values.js';
import { newCommand } from '../routing/record-command.js';

export const grantReadyRole = readyRoleCommand('GRANT', 'AUTHORIZATION.CREATE');
export const revokeReadyRole = readyRoleCommand('REVOKE', 'AUTHORIZATION.DELETE');

/** Builds the grant or revoke command, which resolves to the scopes in which it changed something. */
function readyRoleCommand(
  intent: 'GRANT' | 'REVOKE',
  permission: Permission,
): UnaryCommand<
  RequestedReadyRole & { readonly confirmedScopes?: readonly RoleScope[] | undefined },
  readonly RoleScope[]
> {
  return {
    permission,
    execute: async (request, caller, services) => {
      requireAllIdentities(caller);
      const violations = [...violationsOfReadyRole(request)];
      if (violations.length > 0) throw invalidArgument(`${violations.join('. ')}.`);
      const { role, ownerType, ownerId } = request;
      const command = newCommand('READY_ROLE', intent, {
        role,
        ownerType,
        ownerId,
        scopes: scopesOf(request),
        confirmedScopes: request.confirmedScopes ?? [],
        isExternal: isUnstored(ownerType, services),
      });
      return (await sendIdentityCommand<'READY_ROLE'>(command, caller, services)).value.scopes;
    },
  };
}
