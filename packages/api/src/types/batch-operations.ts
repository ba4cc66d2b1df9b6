/** The schemas of the published API for batch operations. */
import { namedObject } from '../schema/composites.js';
import { choice, text } from '../schema/scalars.js';
import { BATCH_OPERATION_TYPES } from './enumerations.js';

export const batchOperationCreatedFields = {
  batchOperationKey: text,
  batchOperationType: choice(...BATCH_OPERATION_TYPES),
};

export const batchOperationCreatedResult = namedObject(
  'BatchOperationCreatedResult',
  batchOperationCreatedFields,
);
