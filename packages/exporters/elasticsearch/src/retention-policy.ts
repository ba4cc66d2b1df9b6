/** How a search server is told to delete old indices. Elasticsearch and OpenSearch each have their own API for it. */
import type { IndexNames } from './index-names.js';
import type { SearchConfiguration } from './search-configuration.js';
import type { ServerPreparation } from './server-preparation.js';
import { indexedValueTypes } from './value-mappings.js';

/**
 * The maximum length of a list of index names in a request's path. Servers accept request lines of up to 4,096 bytes
 * (`http.max_initial_line_length`).
 */
const MAX_PATH_LIST_LENGTH = 3_000;

export type TemplateKind = 'component_template' | 'index_template';

export interface RetentionPolicy {
  /** Returns the index settings that a template needs so that new indices follow the policy. */
  templateSettings(
    preparation: ServerPreparation,
    kind: TemplateKind,
    name: string,
  ): Promise<object> | object;
  /** Creates or updates the policy. */
  put(preparation: ServerPreparation): Promise<void>;
  /** Makes the exporter's existing indices follow the policy, unless they have another one. */
  attach(preparation: ServerPreparation): Promise<void>;
  /** Removes this policy from the exporter's indices when retention is disabled. Other policies stay in place. */
  detach(preparation: ServerPreparation): Promise<void>;
}

/** Returns the patterns that match this exporter's indices and no others. */
export function ownIndexPatterns(
  names: IndexNames,
  { recordFormat }: SearchConfiguration,
): readonly string[] {
  return indexedValueTypes(recordFormat).map((valueType) => names.pattern(valueType));
}

/** Joins names or patterns with commas into lists that are short enough for the path of a request. */
export function pathLists(indices: readonly string[]): readonly string[] {
  const lists: string[] = [];
  for (const index of indices.map(encodeURIComponent)) {
    const last = lists.at(-1);
    if (last === undefined || last.length + index.length > MAX_PATH_LIST_LENGTH) lists.push(index);
    else lists[lists.length - 1] = `${last},${index}`;
  }
  return lists;
}
