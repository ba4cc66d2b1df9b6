// A server with authorizations, whose callers bring their permissions in an unsigned token.
import { bearerTokenOf, claimsOf, GrpcError, StatusCode } from '@grevy/gateway';
import { RESOURCE_PERMISSIONS, USER_TASK_PROPERTIES, withScopes } from '@grevy/protocol';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';

export const EVERY_PERMISSION = Object.entries(RESOURCE_PERMISSIONS).flatMap(([type, permissions]) =>
  permissions.map((permission) => `${type}.${permission}`),
);

/** @param grants the resource ids, or the properties of user tasks, by permission */
export function caller(
  username: string,
  grants: Record<string, readonly string[]>,
  groups: string[] = [],
  tenants?: string[],
) {
  const isProperty = (name: string) => USER_TASK_PROPERTIES.includes(name);
  const scopes = Object.entries(grants).map(([permission, names]) => [
    permission,
    { resourceIds: names.filter((name) => !isProperty(name)), properties: names.filter(isProperty) },
  ]);
  const permissions = withScopes({ kind: 'granted', grants: {}, username, groups }, scopes);
  const claims = Buffer.from(JSON.stringify({ sub: username, permissions, tenants })).toString('base64url');
  return { authorization: `Bearer e30.${claims}.` };
}

export const onAll = (permissions: readonly string[], names: readonly string[]) =>
  Object.fromEntries(permissions.map((permission) => [permission, names]));

export const ADMIN = caller('admin', onAll(EVERY_PERMISSION, ['*']));

export async function startAuthorizedApi(options: Parameters<typeof startEmbeddedApi>[0] = {}) {
  return startEmbeddedApi({
    ...options,
    // The settings do not know of the authentication below.
    settings: { secrets: { allowsUnprotectedApi: true }, ...options.settings },
    authenticate: (authorization) => {
      if (authorization === undefined) throw new GrpcError(StatusCode.UNAUTHENTICATED, 'Who is it?');
      const { sub, permissions, tenants } = claimsOf(bearerTokenOf(authorization));
      return { sender: { kind: 'user', name: sub }, permissions, tenants };
    },
  });
}
