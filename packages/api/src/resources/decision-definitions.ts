/** The API resource for decision definitions, which are the deployed versions of decisions. */
import { flag, integer, key, text } from '../schema/scalars.js';
import type { Read } from '../schema/schema.js';
import { resource } from './resource.js';

export const decisionDefinitionResource = resource(
  { filter: 'DecisionDefinitionFilter', searchResult: 'DecisionDefinitionResult' },
  {
    decisionDefinitionId: { result: text, filter: text, sort: true },
    name: { result: text, filter: text, sort: true },
    isLatestVersion: { filter: flag },
    version: { result: integer, filter: integer, sort: true },
    decisionRequirementsId: { result: text, filter: text, sort: true },
    tenantId: { result: text, filter: text, sort: true },
    decisionDefinitionKey: { result: key, filter: key, sort: true },
    decisionRequirementsKey: { result: key, filter: key, sort: true },
    decisionRequirementsName: { result: text, filter: text, sort: true },
    decisionRequirementsVersion: { result: integer, filter: integer, sort: true },
  },
);

export type DecisionDefinition = Read<typeof decisionDefinitionResource.searchResult>;
