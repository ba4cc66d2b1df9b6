/**
 * Decides which masked values a form may be opened with. A form submits whole objects, and the server can put a hidden value back
 * only if it was masked by name.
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
