/** Lists, grants and revokes ready roles, which are Grevy's predefined sets of permissions (spec 32 §5). */
import { heldReadyRoles, type Read, readyRoleChange, readyRoleRequest, revocationRequest } from '@grevy/api';
import { isConfinedToOwnTenants } from '@grevy/gateway';
import { grantReadyRole, revokeReadyRole } from '@grevy/gateway/commands/change-ready-role';
import { jsonBody } from '../../http/request-body.js';
import { heldRolesOf } from '../../identity/held-roles.js';
import { operation } from '../../operation.js';
import { ok } from '../../response.js';
import { identityDataFor } from '../identity/reading.js';

export const READY_ROLE_OPERATIONS = [
  operation({
    method: 'GET',
    path: '/grevy/ready-roles',
    summary: 'Who has which ready role, and for which processes',
    permission: 'AUTHORIZATION.READ',
    response: ok(heldReadyRoles),
    handle: async (_request, call) => ({
      items: isConfinedToOwnTenants(call.access) ? [] : heldRolesOf(await identityDataFor(call)),
    }),
  }),
  ...(
    [
      [
        '/grevy/ready-roles',
        'Grant a ready role, for all processes or for chosen ones',
        grantReadyRole,
        readyRoleRequest,
      ],
      [
        '/grevy/ready-roles/revocation',
        'Revoke a ready role, wholly or for chosen processes',
        revokeReadyRole,
        revocationRequest,
      ],
    ] as const
  ).map(([path, summary, command, request]) =>
    operation({
      method: 'POST',
      path,
      summary,
      writes: true,
      permission: command.permission,
      body: jsonBody<Read<typeof readyRoleRequest>>(request),
      response: ok(readyRoleChange),
      handle: async ({ body }, call) => ({ changedScopes: await call.send(command, body) }),
    }),
  ),
];
