/** Distinguishes a decimal whose digits a double would lose from the text of a double (spec 01 §9.2). */
import { MAX_LITERAL_DIGITS } from '../limits.js';

/**
 * Returns whether a double would lose digits of this number. The protocol's `long-decimal.ts` applies the same rule to the
 * variables that clients send.
 */
export function isLongDecimal(text: string): boolean {
  if (text.length <= 16) return false;
  const size = Math.abs(Number(text));
  if (size === 0 || size === Infinity || text.length > MAX_LITERAL_DIGITS) return false;
  const digits = significantDigits(text);
  if (digits === significantDigits(String(size))) return false;
  // Other programs print a double with more digits than JavaScript does: C with up to 17, and Java with up to 18 for large
  // numbers. Such a text still counts as a double.
  const mayBeDouble = digits.length <= (size < 1e17 ? 17 : 18);
  return !(mayBeDouble && digits === significantDigits(size.toPrecision(digits.length)));
}

function significantDigits(text: string): string {
  return /[1-9](?:\d*[1-9])?/.exec(text.replace('.', ''))?.[0] ?? '';
}
