/** How a search server is told to delete old indices. Elasticsearch and OpenSearch each have their own API for it. */
import type { IndexNames } from './index-names.js';
import type { SearchConfiguration } from './search-configuration.js';
import type { ServerPreparation } from './server-preparation.js';
import { indexedValueTypes } from './value-mappings.js';

/** Servers take request lines of up to 4,096 bytes (`http.max_initial_line_length`). */
const MAX_PATH_LIST_LENGTH = 3_000;

export type TemplateKind = 'component_template' | 'index_template';

export interface RetentionPolicy {
  /** What a template needs so that new indices follow their policy. */
  templateSettings(
    preparation: ServerPreparation,
    kind: TemplateKind,
    name: string,
  ): Promise<object> | object;
  /** Creates or updates the policy. */
  put(preparation: ServerPreparation): Promise<void>;
  /** Makes the exporter's existing indices follow the policy, unless they have another one. */
  attach(preparation: ServerPreparation): Promise<void>;
  /** Retention is disabled, so this policy must no longer delete the exporter's indices. Other policies stay. */
  detach(preparation: ServerPreparation): Promise<void>;
}

/** They match the indices of this exporter and no others. */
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
