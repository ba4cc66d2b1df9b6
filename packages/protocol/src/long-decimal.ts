/** Detects decimal numbers that would lose digits if they were stored as a double (spec 01 §9.2). */
import { MAX_NUMBER_LENGTH } from './limits.js';

/**
 * Whether a decimal has more digits than a double can keep. The FEEL package has no dependencies, so it has its own copy of this
 * rule in `numbers/long-decimal.ts`.
 */
export function isLongDecimal(text: string): boolean {
  if (text.length <= 16) return false;
  const size = Math.abs(Number(text));
  if (size === 0 || size === Infinity || text.length > MAX_NUMBER_LENGTH) return false;
  const digits = significantDigits(text);
  if (digits === significantDigits(String(size))) return false;
  // A number does not count as long if it is just a double that was printed with more digits than needed. C prints up to 17
  // digits, and Java up to 18 for large numbers.
  const mayBeDouble = digits.length <= (size < 1e17 ? 17 : 18);
  return !(mayBeDouble && digits === significantDigits(size.toPrecision(digits.length)));
}

function significantDigits(text: string): string {
  return /[1-9](?:\d*[1-9])?/.exec(text.replace('.', ''))?.[0] ?? '';
}
