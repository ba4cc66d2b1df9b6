/** Deployed files that are neither processes, decisions nor forms: the RPA scripts and generic files that service tasks link to. */
import { integerComparisons, keyComparisons, textComparisons } from '../schema/comparisons.js';
import { integer, key, text } from '../schema/scalars.js';
import { nullable } from '../schema/schema.js';
import { resource } from './resource.js';

export const linkedResourceResource = resource(
  { filter: 'ResourceFilter', searchResult: 'ResourceResult' },
  {
    resourceName: { result: text, filter: textComparisons, sort: true },
    version: { result: integer, filter: integerComparisons, sort: true },
    versionTag: { result: nullable(text), filter: textComparisons, sort: true },
    resourceId: { result: text, filter: textComparisons, sort: true },
    tenantId: { result: text, filter: text, sort: true },
    resourceKey: { result: key, filter: keyComparisons, sort: true },
    deploymentKey: { filter: keyComparisons, sort: true },
  },
);
