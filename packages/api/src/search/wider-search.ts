/** What to try when a search for instances finds nothing. */
import { FIND, type Term, VARIABLE_PREFIX } from './terms.js';

/** The same terms, with each value searched anywhere in the variables; undefined if no term would change. */
export function widerSearch(terms: readonly Term[]): readonly Term[] | undefined {
  const isNarrow = ({ name, operator, value }: Term) =>
    name === FIND || (name.startsWith(VARIABLE_PREFIX) && operator === '=' && /^(?!\*$)[^[{]/.test(value));
  if (!terms.some(isNarrow)) return undefined;
  return terms.map((term) => (isNarrow(term) ? { name: 'anywhere', value: term.value } : term));
}

/** Names the retention if the terms ask for a key or a period, whose instances may have expired. */
export function expiryHint(terms: readonly Term[]): string | undefined {
  return terms.some(({ name }) => ['key', 'started', 'ended'].includes(name))
    ? 'An ended instance leaves the history after its retention (grevy.readModel.retention, 30 days by default).'
    : undefined;
}
