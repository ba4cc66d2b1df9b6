/** Explains why the server would deny an action, in a sentence that names the missing permission or role. */
import type { SignedInUser } from '@grevy/api';
import { useContext } from 'preact/hooks';
import { formatMissingPermission } from '../format/rejections.js';
import { texts } from '../texts/texts.js';
import { CurrentUser, missingPermissionOf, missingRoleOf, type Needs } from './permissions.js';

/** Returns a sentence that names the missing permission or role, or undefined if the user has everything that is needed. */
export function deniedText(user: SignedInUser | null, needs: Needs): string | undefined {
  const permission = missingPermissionOf(user, needs);
  if (permission !== undefined) return formatMissingPermission(permission);
  const role = missingRoleOf(user, needs);
  return role === undefined ? undefined : texts.missingRole(role);
}

/**
 * Works like `deniedText` for an action that changes data. On a server that uses token roles, such an action also needs at least
 * the role `operator`.
 */
export function deniedChangeText(user: SignedInUser | null, needs: Needs): string | undefined {
  return deniedText(user, [...needs, { role: 'operator' }]);
}

export function useDeniedText(needs: Needs): string | undefined {
  return deniedText(useContext(CurrentUser), needs);
}
