/** The search for words in the names of cases: the term `case:`, and the search line of the task list. */
import { CASE, INSTANCE_TERMS } from './instance-terms.js';
import { filterOf } from './search-line.js';
import { type Filter, FIND, type Term } from './terms.js';

/** The part of a request to `POST /v2/grevy/process-instances/search` that a search line describes. */
export interface InstanceSearch {
  readonly filter: Filter;
  readonly caseName?: string;
}

/** @throws SearchError */
export function instanceSearchOf(words: readonly string[]): InstanceSearch {
  const { [CASE]: texts, ...filter } = filterOf(words, INSTANCE_TERMS);
  return Array.isArray(texts) ? { filter, caseName: texts.join(' ') } : { filter };
}

/**
 * The same terms, with each value on its own searched in the names of cases. Undefined if no term would change: a value in
 * quotes or with a wildcard says how it is to match.
 */
export function asCaseSearch(terms: readonly Term[]): readonly Term[] | undefined {
  const isPlain = ({ name, value }: Term) => name === FIND && !/["*?]/.test(value);
  if (!terms.some(isPlain)) return undefined;
  return terms.map((term) => (isPlain(term) ? { name: CASE, value: term.value } : term));
}

/** Tests whether a name contains every word of the text, in any order, whatever their letter case and accents. */
export function containsWords(text: string): (name: string) => boolean {
  const words = [...new Set(folded(text).split(/[\s,]+/))];
  return (name) => {
    const searched = folded(name);
    return words.every((word) => searched.includes(word));
  };
}

/** Upper case comes last, because it joins `ß` with `ss` and `ς` with `σ`. */
export function folded(text: string): string {
  return text
    .normalize('NFKD')
    .replace(/[\u0300-\u036f]/g, '')
    .toLowerCase()
    .toUpperCase();
}
