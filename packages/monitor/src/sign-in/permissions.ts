/** What the signed-in person may do, so that a page offers nothing that the server would reject. */
import type { SignedInUser } from '@grevy/api';
import type { PermissionOn, ResourceType } from '@grevy/protocol';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';

/** Null where nobody needs to sign in, and everybody may do everything. */
export const CurrentUser = createContext<SignedInUser | null>(null);

/** A permission on the resource with this ID. Without an ID, the permission on any one resource is enough. */
export type Need = {
  readonly [Type in ResourceType]: readonly [type: Type, permission: PermissionOn<Type>, id?: string];
}[ResourceType];

export function may(user: SignedInUser | null, [type, permission, id]: Need): boolean {
  if (user === null || user.permissions === null) return true;
  const granted = user.permissions.find(
    ({ resourceType, permissionType }) => resourceType === type && permissionType === permission,
  );
  return granted?.resourceIds.some((each) => id === undefined || each === '*' || each === id) === true;
}

/** The first of the permissions that the person lacks; undefined if they have all. */
export function useMissingPermission(...needs: readonly Need[]): Need | undefined {
  const user = useContext(CurrentUser);
  return needs.find((need) => !may(user, need));
}
