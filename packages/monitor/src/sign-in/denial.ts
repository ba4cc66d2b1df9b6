/** Why the server would deny a person something, in a sentence that names the missing permission or role. */
import type { SignedInUser } from '@grevy/api';
import { useContext } from 'preact/hooks';
import { formatMissingPermission } from '../format/rejections.js';
import { texts } from '../texts/texts.js';
import { CurrentUser, missingPermissionOf, missingRoleOf, type Needs } from './permissions.js';

/** Undefined if the person has all that is needed. */
export function deniedText(user: SignedInUser | null, needs: Needs): string | undefined {
  const permission = missingPermissionOf(user, needs);
  if (permission !== undefined) return formatMissingPermission(permission);
  const role = missingRoleOf(user, needs);
  return role === undefined ? undefined : texts.missingRole(role);
}

/** Where the roles of tokens decide, no viewer changes anything. */
export function deniedChangeText(user: SignedInUser | null, needs: Needs): string | undefined {
  return deniedText(user, [...needs, { role: 'operator' }]);
}

export function useDeniedText(needs: Needs): string | undefined {
  return deniedText(useContext(CurrentUser), needs);
}
