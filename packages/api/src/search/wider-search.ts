/** Suggests wider searches when a search for instances has no exact match, or may have missed what the user meant. */
import { wholeJson } from '@grevy/protocol/canonical-json';
import { CONTAINS, INSTANCE_TERMS } from './instance-terms.js';
import { FIND, type Term, termsOf, VARIABLE_PREFIX } from './terms.js';

/**
 * Widens a search line by turning each bare value and each `anywhere:` term into a `contains:` term. Returns undefined if no term
 * would change. A number that looks like a key is widened too, because it may be part of an account number.
 */
export function widerSearch(words: readonly string[]): readonly Term[] | undefined {
  const terms = words.flatMap((word) => termsOf(word, { ...INSTANCE_TERMS, ofNumber: FIND }));
  return withContains(terms, ({ name }) => name === FIND || name === 'anywhere');
}

/**
 * Widens a search by replacing each `var.NAME=VALUE` term with a `contains:` term, which also finds the value in other variables
 * or inside a longer text. Returns undefined if no term would change.
 */
export function withoutVariableNames(terms: readonly Term[]): readonly Term[] | undefined {
  return withContains(terms, ({ name, operator }) => name.startsWith(VARIABLE_PREFIX) && operator === '=');
}

function withContains(
  terms: readonly Term[],
  isNarrow: (term: Term) => boolean,
): readonly Term[] | undefined {
  const wider = terms.map((term) => {
    const value = isNarrow(term) ? partOf(term.value) : '';
    return value === '' ? term : { name: CONTAINS, value };
  });
  return wider.some((term, index) => term !== terms[index]) ? wider : undefined;
}

/**
 * Converts a search term's value into the text for a `contains:` term, by removing surrounding wildcards. Returns an empty string
 * for an object, a list, or a value that consists only of wildcards.
 */
function partOf(value: string): string {
  const json = wholeJson(value);
  if (json !== undefined) return /^(?:[[{]|"\s*"$)/.test(json) ? '' : value;
  return value.replace(/(?<!\S)\*+|(?<!\*)\*+(?!\S)/g, '').trim();
}

/**
 * Returns a hint about the retention if the terms search for a key or a period, because the matching instances may have expired.
 */
export function expiryHint(terms: readonly Term[]): string | undefined {
  return terms.some(({ name }) => ['key', 'started', 'ended'].includes(name))
    ? 'An ended instance leaves the history after its retention (grevy.readModel.retention, 30 days by default).'
    : undefined;
}
