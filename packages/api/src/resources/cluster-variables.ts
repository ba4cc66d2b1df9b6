/**
 * The API schemas of cluster variables. In a request, the value is any JSON value. In a response, it is a string with that
 * value's JSON text.
 */
import { contentComparisons, textComparisons } from '../schema/comparisons.js';
import { mapOf, namedObject } from '../schema/composites.js';
import { entryConditions } from '../schema/filter.js';
import { anyJson, choice, flag, text, textOrNumber } from '../schema/scalars.js';
import { nullable, optional, type Read } from '../schema/schema.js';
import { choiceField } from './choice-field.js';
import { resource } from './resource.js';

const SCOPES = ['GLOBAL', 'TENANT'] as const;
const KINDS = ['JSON', 'SECRET_REFERENCE'] as const;

const metadata = mapOf(textOrNumber);

export const clusterVariableResource = resource(
  {
    filter: 'ClusterVariableSearchQueryFilterRequest',
    searchResult: 'ClusterVariableSearchResult',
    getResult: 'ClusterVariableResult',
  },
  {
    name: { result: text, filter: textComparisons, sort: true },
    value: { result: text, filter: contentComparisons, sort: true },
    scope: { ...choiceField(SCOPES), sort: true },
    tenantId: { result: nullable(text), filter: textComparisons, sort: true },
    isTruncated: { result: flag, only: 'search', filter: flag },
    kind: choiceField(KINDS),
    metadata: { result: metadata, filter: entryConditions('metadata') },
  },
);

export type ClusterVariable = Read<typeof clusterVariableResource.searchResult>;

/** A cluster variable whose value is never truncated. */
export type WholeClusterVariable = Read<typeof clusterVariableResource.getResult>;

export const createClusterVariableRequest = namedObject('CreateClusterVariableRequest', {
  name: text,
  value: anyJson,
  metadata: optional(metadata),
  kind: optional(choice(...KINDS)),
});

export const updateClusterVariableRequest = namedObject('UpdateClusterVariableRequest', {
  value: anyJson,
  metadata: optional(metadata),
});
