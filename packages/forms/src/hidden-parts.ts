/**
 * Decides whether a string with "(hidden)" placeholders is just the masked form of the stored string. If it is not, the user has
 * edited the string, and that edit cannot be applied.
 */
import type { FormBudget } from './form-budget.js';
import { PLACEHOLDER } from './form-json.js';
import { MIN_HIDDEN_BEGINNING_LENGTH, MIN_HIDDEN_PART_LENGTH } from './limits.js';

const SEPARATOR = /[\s,;|]/;

/**
 * Returns whether replacing the masked values in `stored` with placeholders can produce `shown`.
 * @param maskedValues the masked values, longest first. If they are undefined, a placeholder may replace any text.
 */
export function isShownAs(
  stored: string,
  shown: string,
  maskedValues: readonly string[] | undefined,
  budget: FormBudget,
): boolean {
  // The placeholder "(hidden)" may stand for any short string. Short strings are normally shown, but they are masked inside a
  // modified copy of a masked object.
  if (shown === PLACEHOLDER && stored.length < MIN_HIDDEN_PART_LENGTH) return true;
  const [first = '', ...others] = shown.split(PLACEHOLDER);
  if (!stored.startsWith(first)) return false;
  let at = first.length;
  for (const [index, next] of others.entries()) {
    budget.spend('value', maskedValues?.length ?? 0);
    const lastEnd = index === others.length - 1 ? stored.length - next.length : undefined;
    const canEndAt = (end: number) => end > at && (lastEnd ?? end) === end && stored.startsWith(next, end);
    const value = maskedValues?.find((each) => stored.startsWith(each, at) && canEndAt(at + each.length));
    const end = value === undefined ? (lastEnd ?? stored.indexOf(next, at + 1)) : at + value.length;
    if (!canEndAt(end)) return false;
    if (value === undefined && maskedValues !== undefined) {
      budget.spend('character', (end - at) * maskedValues.length);
      if (!mayBeHidden(stored.slice(at, end), next, maskedValues)) return false;
    }
    at = end + next.length;
  }
  return true;
}

/**
 * Returns whether a part of a stored string may have been shown as "(hidden)", although the part equals no masked value. It may
 * be the beginning of a masked value. If it is a single word, it may also be a former value of a masked variable. Several words
 * do not count, because they may include visible text that the user has deleted.
 */
function mayBeHidden(part: string, next: string, maskedValues: readonly string[]): boolean {
  const isCut = next.startsWith('…') || part.length >= MIN_HIDDEN_BEGINNING_LENGTH;
  if (isCut && maskedValues.some((value) => value.startsWith(part))) return true;
  const overlaps = (value: string) =>
    value.includes(part) || (value.length >= MIN_HIDDEN_PART_LENGTH && part.includes(value));
  return !SEPARATOR.test(part) && !maskedValues.some(overlaps);
}
