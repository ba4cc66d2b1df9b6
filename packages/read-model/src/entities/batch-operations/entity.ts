/** Assembles the entity definition of batch operations. */
import type { SearchableEntity } from '../entity.js';
import { BATCH_OPERATION_FIELDS } from './fields.js';
import { BATCH_OPERATION_MASKING } from './masking.js';
import { type BatchOperationEvents, projectBatchOperations } from './projection.js';
import { BATCH_OPERATION_RESTORING } from './restoring.js';
import { BATCH_OPERATION_RETENTION } from './retention.js';
import type { BatchOperationTables } from './row.js';

export const BATCH_OPERATIONS: SearchableEntity<
  'batch-operations',
  BatchOperationTables,
  BatchOperationEvents
> = {
  ...BATCH_OPERATION_FIELDS,
  projection: projectBatchOperations,
  retention: BATCH_OPERATION_RETENTION,
  restoring: BATCH_OPERATION_RESTORING,
  masking: BATCH_OPERATION_MASKING,
  export: 'The audit log has their creation and their items.',
};
