/** The search for words in the names of cases: the term `case:`, and the search line of the task list. */
import { CASE, CONTAINS, INSTANCE_TERMS } from './instance-terms.js';
import { filterOf } from './search-line.js';
import type { Filter } from './terms.js';

/** The part of a request to `POST /v2/grevy/process-instances/search` that a search line describes. */
export interface InstanceSearch {
  readonly filter: Filter;
  readonly caseName?: string;
  readonly contains?: string;
}

/** @throws SearchError */
export function instanceSearchOf(words: readonly string[]): InstanceSearch {
  const { [CASE]: names, [CONTAINS]: parts, ...filter } = filterOf(words, INSTANCE_TERMS);
  return {
    filter,
    ...(Array.isArray(names) && { caseName: names.join(' ') }),
    ...(Array.isArray(parts) && { contains: parts.join(' ') }),
  };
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
