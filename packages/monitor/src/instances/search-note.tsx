/** Says how the words of a search were matched, where that is not obvious from the rows. */
import { asCaseSearch, lineOf, type Term } from '@grevy/api/search';
import { setQuery } from '../address.js';
import type { InstanceList } from './find-instances.js';

export function SearchNote({ list, terms }: { list: InstanceList; terms: readonly Term[] }) {
  if (list.caseSearch?.isComplete === false) {
    return (
      <p class="search-note" role="status">
        Only the newest instances were searched. To find older ones, add a word, or filter by state, process
        or start date.
      </p>
    );
  }
  const byCase = asCaseSearch(terms);
  if (byCase === undefined || list.caseSearch !== null) return null;
  return (
    <p class="search-note" role="status">
      These instances match exactly.{' '}
      <button type="button" class="link" onClick={() => setQuery({ q: lineOf(byCase) })}>
        Search in case names instead
      </button>
    </p>
  );
}
