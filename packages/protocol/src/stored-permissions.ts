/** The permissions of a command's sender as the log has them. Workers repeat a few of them all the time, so both ways are cached. */
import { MAX_CACHED_PERMISSIONS } from './limits.js';
import { memoize } from './memoize.js';
import type { GrantedPermissions } from './required-permissions.js';

const recent: { readonly json: string; readonly permissions: GrantedPermissions }[] = [];

export const jsonOfPermissions = memoize((permissions: GrantedPermissions) => JSON.stringify(permissions));

/** @throws SyntaxError */
export function permissionsOfJson(json: string): GrantedPermissions {
  const known = recent.find((each) => each.json === json);
  if (known !== undefined) return known.permissions;
  const permissions = JSON.parse(json) as GrantedPermissions;
  if (recent.unshift({ json, permissions }) > MAX_CACHED_PERMISSIONS) recent.pop();
  return permissions;
}
