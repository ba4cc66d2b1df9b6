/** Which web pages a caller may open: the permission `ACCESS` on a `COMPONENT` (spec 32 §4). */
import { ANY_RESOURCE, type Permissions, scopeOf } from '@grevy/protocol';

/** Returns the components that the permissions give access to. The older name `identity` is returned as `admin`. */
export function authorizedComponents(permissions: Permissions): readonly string[] {
  const { resourceIds } = scopeOf(permissions, 'COMPONENT', 'ACCESS');
  return [...new Set(resourceIds.map((id) => (id === 'identity' ? 'admin' : id)))];
}

export function mayOpen(component: string, permissions: Permissions): boolean {
  return authorizedComponents(permissions).some((id) => id === component || id === ANY_RESOURCE);
}
