/**
 * Parses the text of a search for process instances. The terms `case:` and `contains:` become separate request fields, and all
 * other terms become the filter.
 */
import { CASE, CONTAINS, INSTANCE_TERMS } from './instance-terms.js';
import { filterOf } from './search-line.js';
import type { Filter } from './terms.js';

/** The part of a request to `POST /v2/grevy/process-instances/search` that a search line describes. */
export interface InstanceSearch {
  readonly filter: Filter;
  readonly caseName?: string;
  readonly contains?: string;
}

/**
 * Converts the words of a search line into a search for instances.
 * @throws SearchError if a term is invalid
 */
export function instanceSearchOf(words: readonly string[]): InstanceSearch {
  const { [CASE]: names, [CONTAINS]: parts, ...filter } = filterOf(words, INSTANCE_TERMS);
  return {
    filter,
    ...(Array.isArray(names) && { caseName: names.join(' ') }),
    ...(Array.isArray(parts) && { contains: parts.join(' ') }),
  };
}
