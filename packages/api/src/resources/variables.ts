/** Variables of process instances. Their values are JSON text. */
import { contentComparisons, keyComparisons, textComparisons } from '../schema/comparisons.js';
import { flag, key, text } from '../schema/scalars.js';
import { nullable, type Read } from '../schema/schema.js';
import { resource } from './resource.js';

export const variableResource = resource(
  { filter: 'VariableFilter', searchResult: 'VariableSearchResult', getResult: 'VariableResult' },
  {
    name: { result: text, filter: textComparisons, sort: true },
    value: { result: text, filter: contentComparisons, sort: true },
    tenantId: { result: text, filter: text, sort: true },
    isTruncated: { result: flag, only: 'search', filter: flag },
    variableKey: { result: key, filter: keyComparisons, sort: true },
    scopeKey: { result: key, filter: keyComparisons, sort: true },
    processInstanceKey: { result: key, filter: keyComparisons, sort: true },
    /**
     * A Grevy extension that matches the variables visible in an element instance: its own, and the unshadowed variables of
     * enclosing scopes.
     */
    effectiveIn: { filter: key },
    rootProcessInstanceKey: { result: nullable(key) },
  },
);

export type Variable = Read<typeof variableResource.searchResult>;

/** A variable whose value is never truncated. */
export type WholeVariable = Read<typeof variableResource.getResult>;

/** A name that a variable has in the instances of a process definition. */
export const variableNameResource = resource(
  { filter: 'ProcessDefinitionVariableNameFilter', searchResult: 'ProcessDefinitionVariableNameResult' },
  { name: { result: text, filter: textComparisons, sort: true } },
);
