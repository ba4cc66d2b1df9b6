/** Deployed versions of processes. */
import { textComparisons } from '../schema/comparisons.js';
import { choice, flag, integer, key, text } from '../schema/scalars.js';
import { nullable, type Read } from '../schema/schema.js';
import { resource } from './resource.js';

export const processDefinitionResource = resource(
  { filter: 'ProcessDefinitionFilter', searchResult: 'ProcessDefinitionResult' },
  {
    name: { result: nullable(text), filter: textComparisons, sort: true },
    isLatestVersion: { filter: flag },
    resourceName: { result: text, filter: text, sort: true },
    version: { result: integer, filter: integer, sort: true },
    versionTag: { result: nullable(text), filter: text, sort: true },
    processDefinitionId: { result: text, filter: textComparisons, sort: true },
    tenantId: { result: text, filter: text, sort: true },
    processDefinitionKey: { result: key, filter: key, sort: true },
    hasStartForm: { result: flag, filter: flag },
    state: {
      result: choice('ACTIVE', 'DELETED', 'DRAINING'),
      filter: choice('ACTIVE', 'DELETED', 'DRAINING'),
    },
  },
);

export type ProcessDefinition = Read<typeof processDefinitionResource.searchResult>;
