/** The message of an empty list, with suggestions for the next search. */
import { expiryHint, FIND, lineOf, type Term, withoutVariableNames } from '@grevy/api/search';
import { setQuery, toInstances } from '../address.js';
import { EVERYTHING } from './filter.js';
import { ProcessHint } from './process-hint.js';

/**
 * Explains why the list is empty.
 * @param text the search text from the URL, or undefined for the default list of active instances
 */
export function NoInstances({ text, terms }: { text: string | undefined; terms: readonly Term[] }) {
  if (text === EVERYTHING) return <p class="nothing">There are no instances yet.</p>;
  if (text === undefined) return <p class="nothing">There are no active instances.</p>;
  const [wider, expiry] = [withoutVariableNames(terms), expiryHint(terms)];
  return (
    <div class="nothing">
      <p>
        No instances match this filter.{' '}
        <button type="button" class="link" onClick={() => setQuery({ q: '' })}>
          Remove the filter
        </button>
      </p>
      {terms
        .filter(({ name }) => name === 'process' || name === FIND)
        .map((term) => (
          <ProcessHint
            key={term.value}
            typed={term.value}
            addressOf={(value) =>
              toInstances(lineOf(terms.map((each) => (each === term ? { name: 'process', value } : each))))
            }
          />
        ))}
      {expiry !== undefined && <p>{expiry}</p>}
      {wider !== undefined && (
        <p>
          A value must match exactly, including upper and lower case; * is a wildcard.{' '}
          <button type="button" class="link" onClick={() => setQuery({ q: lineOf(wider) })}>
            Search parts of all values instead
          </button>
        </p>
      )}
    </div>
  );
}
