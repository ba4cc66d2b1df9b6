/** Warnings for administrators about a server that does not enforce its stored users and permissions. */
import type { SecuritySettings } from '../grevy/identity.js';

/** Returns the reason why this server does not check permissions, or undefined if it checks them. */
export function whyPermissionsAreUnchecked(security: SecuritySettings): string | undefined {
  if (security.checksPermissions) return undefined;
  if (security.method === 'none')
    return 'Nothing is checked on this server: anyone who can reach it may do everything. Users and permissions take effect once camunda.security.authentication.method is set.';
  if (security.method === 'identity')
    return 'This server takes roles and tenants from tokens. What is stored here takes effect once camunda.security.authentication.method is set.';
  return security.isApiProtected
    ? 'Permissions are not checked on this server: anyone who signs in may do everything. Set camunda.security.authorizations.enabled to check them.'
    : 'Permissions are not checked on this server, and its API needs no credentials, because camunda.security.authentication.unprotectedApi is set.';
}
