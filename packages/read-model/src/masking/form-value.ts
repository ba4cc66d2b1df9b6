/** What a form may be opened with. A form sends an object back, and the server can keep only the values that are masked by name. */
import { hasPlaceholder } from '@grevy/protocol/masked-placeholder';
import { splitAtFields } from './json-tokens.js';
import { HIDDEN, MaskedNames } from './masked-names.js';

/** Hides a masked JSON text whole if one of its values is hidden as a copy. A string of which only a part is hidden stays. */
export function formValueMask(maskedVariables: readonly string[]): (shown: string) => string {
  if (maskedVariables.length === 0) return (shown) => shown;
  const names = new MaskedNames(maskedVariables);
  return (shown) =>
    splitAtFields(shown, (name) => names.has(name)).around.some(hasPlaceholder) ? HIDDEN : shown;
}
