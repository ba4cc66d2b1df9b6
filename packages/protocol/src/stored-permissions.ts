/**
 * Converts the permissions of a command's sender to and from the JSON in the log. Both directions are cached, because workers
 * send the same few permissions with every command.
 */
import { MAX_CACHED_PERMISSIONS } from './limits.js';
import { memoize } from './memoize.js';
import type { GrantedPermissions } from './required-permissions.js';

const recent: { readonly json: string; readonly permissions: GrantedPermissions }[] = [];

export const jsonOfPermissions = memoize((permissions: GrantedPermissions) => JSON.stringify(permissions));

/**
 * Parses the stored permissions, or returns the cached result.
 * @throws SyntaxError if the text is not JSON
 */
export function permissionsOfJson(json: string): GrantedPermissions {
  const known = recent.find((each) => each.json === json);
  if (known !== undefined) return known.permissions;
  const permissions = JSON.parse(json) as GrantedPermissions;
  if (recent.unshift({ json, permissions }) > MAX_CACHED_PERMISSIONS) recent.pop();
  return permissions;
}
