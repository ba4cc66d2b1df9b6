/**
 * Decides which partly masked values may be loaded into a form. A form submits whole objects, so the server has to put the hidden
 * parts back. It can do that for a field that is masked by its name, but not for one that is masked as a copy of a hidden value.
 */
import { hasPlaceholder } from '@grevy/protocol/masked-placeholder';
import { splitAtFields } from './json-tokens.js';
import { HIDDEN, MaskedNames } from './masked-names.js';

/**
 * Returns a function that hides a whole JSON text if one of its values is hidden as a copy. A partly hidden string does not cause
 * this.
 */
export function formValueMask(maskedVariables: readonly string[]): (shown: string) => string {
  if (maskedVariables.length === 0) return (shown) => shown;
  const names = new MaskedNames(maskedVariables);
  return (shown) =>
    splitAtFields(shown, (name) => names.has(name)).around.some(hasPlaceholder) ? HIDDEN : shown;
}
