/** Builds the text that a search pattern is compared with in place of a masked text. */
import { MAX_WILDCARDS_IN_MASKED_TEXT } from '../limits.js';
import { HIDDEN, HIDDEN_TEXT } from './masked-names.js';

/**
 * Prepares a masked text for matching against a search pattern, so that a match reveals nothing about the hidden parts. Each
 * placeholder is replaced by a filler character that no text contains. The filler is repeated more often than the pattern has `?`
 * wildcards, so those wildcards cannot match a whole placeholder.
 */
export function searchableText(shown: string, pattern: string): string {
  if (!shown.includes(HIDDEN_TEXT)) return shown;
  const wildcards = pattern.split('?').length - 1;
  if (wildcards > MAX_WILDCARDS_IN_MASKED_TEXT) return HIDDEN;
  return shown.replaceAll(HIDDEN_TEXT, '\uffff'.repeat(wildcards + 1));
}
