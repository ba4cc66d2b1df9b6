/**
 * Decides which partly masked values may be loaded into a form. A form submits whole objects, so the server has to put the hidden
 * parts back. The server can restore a field that is hidden because of its name. It cannot restore a field that is hidden because
 * it repeats the value of a masked variable.
 */
import { hasPlaceholder } from '@grevy/protocol/masked-placeholder';
import { splitAtFields } from './json-tokens.js';
import { HIDDEN, MaskedNames } from './masked-names.js';

/**
 * Returns a function that prepares an already masked JSON text for a form. The function hides the whole text if one of its values
 * was hidden for repeating a masked variable. A string that is only partly hidden does not count.
 */
export function formValueMask(maskedVariables: readonly string[]): (shown: string) => string {
  if (maskedVariables.length === 0) return (shown) => shown;
  const names = new MaskedNames(maskedVariables);
  return (shown) =>
    splitAtFields(shown, (name) => names.has(name)).around.some(hasPlaceholder) ? HIDDEN : shown;
}
