/** The charset that a form names in a field of its own: `_charset_` as browsers do, or `charset` as payment providers do. */
import { charsetNamedInside } from '../../text.js';

const FIELD_NAMES = ['_charset_', 'charset'];

/**
 * Returns the charset that a form's fields name, or else UTF-8.
 * @param valueOf returns the value of a field, of which only the ASCII characters have to be right
 */
export function charsetOfForm(valueOf: (name: string) => string | null | undefined): string {
  return charsetNamedInside(FIELD_NAMES.flatMap((name) => valueOf(name) || [])[0]);
}
