/** Batch operations. */
import { basicComparisons, choiceComparisons, textComparisons } from '../schema/comparisons.js';
import { listOf, namedObject } from '../schema/composites.js';
import { choice, date, integer, text } from '../schema/scalars.js';
import { nullable, type Read } from '../schema/schema.js';
import {
  AUDIT_LOG_ACTOR_TYPES,
  BATCH_OPERATION_STATES,
  BATCH_OPERATION_TYPES,
} from '../types/enumerations.js';
import { choiceField } from './choice-field.js';
import { resource } from './resource.js';

const batchOperationError = namedObject('BatchOperationError', {
  partitionId: integer,
  type: choice('QUERY_FAILED', 'RESULT_BUFFER_SIZE_EXCEEDED'),
  message: text,
});

export const batchOperationResource = resource(
  { filter: 'BatchOperationFilter', searchResult: 'BatchOperationResponse' },
  {
    batchOperationKey: { result: text, filter: basicComparisons, sort: true },
    operationType: { filter: choiceComparisons(...BATCH_OPERATION_TYPES), sort: true },
    state: { ...choiceField(BATCH_OPERATION_STATES), sort: true },
    actorType: {
      result: nullable(choice(...AUDIT_LOG_ACTOR_TYPES)),
      filter: choice(...AUDIT_LOG_ACTOR_TYPES),
      sort: true,
    },
    actorId: { result: nullable(text), filter: textComparisons, sort: true },
    batchOperationType: { result: choice(...BATCH_OPERATION_TYPES) },
    startDate: { result: nullable(date), sort: true },
    endDate: { result: nullable(date), sort: true },
    operationsTotalCount: { result: integer },
    operationsFailedCount: { result: integer },
    operationsCompletedCount: { result: integer },
    errors: { result: listOf(batchOperationError) },
  },
);

export type BatchOperation = Read<typeof batchOperationResource.searchResult>;
