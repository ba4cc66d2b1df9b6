/**
 * Decides which partly masked values may be loaded into a form. A form submits whole objects, so the server has to put the hidden
 * parts back. The server can restore a field that is hidden because of its name. It cannot restore a field that is hidden because
 * it repeats the value of a masked variable.
 */
import { hasPlaceholder } from '@grevy/protocol/masked-placeholder';
import { splitAtFields } from './json-tokens.js';
import { HIDDEN, MaskedNames } from './masked-names.js';

/**
 * Returns a function that hides an already masked JSON text completely if one of its values is hidden because it repeats a masked
 * variable. A string of which only a part is hidden does not trigger this.
 */
export function formValueMask(maskedVariables: readonly string[]): (shown: string) => string {
  if (maskedVariables.length === 0) return (shown) => shown;
  const names = new MaskedNames(maskedVariables);
  return (shown) =>
    splitAtFields(shown, (name) => names.has(name)).around.some(hasPlaceholder) ? HIDDEN : shown;
}
