/** Cluster variables. A request has any JSON as value, and a response has its JSON text. */
import { choiceComparisons, textComparisons } from '../schema/comparisons.js';
import { mapOf, object } from '../schema/composites.js';
import { anyJson, choice, flag, text } from '../schema/scalars.js';
import { named, nullable, type Read } from '../schema/schema.js';
import { resource } from './resource.js';

const SCOPES = ['GLOBAL', 'TENANT'] as const;

export const clusterVariableResource = resource(
  {
    filter: 'ClusterVariableSearchQueryFilterRequest',
    searchResult: 'ClusterVariableSearchResult',
    getResult: 'ClusterVariableResult',
  },
  {
    name: { result: text, filter: textComparisons, sort: true },
    value: { result: text, filter: textComparisons, sort: true },
    scope: { result: choice(...SCOPES), filter: choiceComparisons(...SCOPES), sort: true },
    tenantId: { result: nullable(text), filter: textComparisons, sort: true },
    isTruncated: { result: flag, only: 'search', filter: flag },
    kind: { result: choice('JSON') },
    metadata: { result: mapOf(text) },
  },
);

export type ClusterVariable = Read<typeof clusterVariableResource.searchResult>;

/** Its value is never truncated. */
export type WholeClusterVariable = Read<typeof clusterVariableResource.getResult>;

export const createClusterVariableRequest = named(
  'CreateClusterVariableRequest',
  object({ name: text, value: anyJson }),
);

export const updateClusterVariableRequest = named('UpdateClusterVariableRequest', object({ value: anyJson }));
