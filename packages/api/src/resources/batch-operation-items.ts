/** The items of batch operations. */
import { basicComparisons, choiceComparisons, keyComparisons } from '../schema/comparisons.js';
import { choice, date, key, text } from '../schema/scalars.js';
import { nullable, type Read } from '../schema/schema.js';
import { BATCH_OPERATION_ITEM_STATES, BATCH_OPERATION_TYPES } from '../types/enumerations.js';
import { choiceField } from './choice-field.js';
import { resource } from './resource.js';

export const batchOperationItemResource = resource(
  { filter: 'BatchOperationItemFilter', searchResult: 'BatchOperationItemResponse' },
  {
    batchOperationKey: { result: text, filter: basicComparisons, sort: true },
    itemKey: { result: text, filter: basicComparisons, sort: true },
    processInstanceKey: { result: key, filter: keyComparisons, sort: true },
    state: {
      result: choice('ACTIVE', 'COMPLETED', 'SKIPPED', 'CANCELED', 'FAILED'),
      filter: choiceComparisons(...BATCH_OPERATION_ITEM_STATES),
      sort: true,
    },
    operationType: choiceField(BATCH_OPERATION_TYPES),
    rootProcessInstanceKey: { result: nullable(key) },
    processedDate: { result: nullable(date), sort: true },
    errorMessage: { result: nullable(text) },
  },
);

export type BatchOperationItem = Read<typeof batchOperationItemResource.searchResult>;
