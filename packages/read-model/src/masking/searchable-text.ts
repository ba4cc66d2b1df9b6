/** What a pattern is compared with in place of a masked text. */
import { MAX_WILDCARDS_IN_MASKED_TEXT } from '../limits.js';
import { HIDDEN, HIDDEN_TEXT } from './masked-names.js';

/**
 * Whether a pattern matches must not depend on a hidden part. So the placeholder gives way to a character that no text has, repeated
 * so often that the `?` of the pattern cannot bridge it.
 */
export function searchableText(shown: string, pattern: string): string {
  if (!shown.includes(HIDDEN_TEXT)) return shown;
  const wildcards = pattern.split('?').length - 1;
  if (wildcards > MAX_WILDCARDS_IN_MASKED_TEXT) return HIDDEN;
  return shown.replaceAll(HIDDEN_TEXT, '\uffff'.repeat(wildcards + 1));
}
