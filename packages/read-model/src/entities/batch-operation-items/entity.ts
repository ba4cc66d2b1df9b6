/** Assembles the entity definition of batch operation items. */
import type { SearchableEntity } from '../entity.js';
import { BATCH_ITEM_FIELDS } from './fields.js';
import { BATCH_ITEM_MASKING } from './masking.js';
import { type BatchItemEvents, projectBatchItems } from './projection.js';
import { BATCH_ITEM_RESTORING } from './restoring.js';
import { BATCH_ITEM_RETENTION } from './retention.js';
import type { BatchItemTables } from './row.js';

export const BATCH_OPERATION_ITEMS: SearchableEntity<
  'batch-operation-items',
  BatchItemTables,
  BatchItemEvents
> = {
  ...BATCH_ITEM_FIELDS,
  projection: projectBatchItems,
  retention: BATCH_ITEM_RETENTION,
  restoring: BATCH_ITEM_RESTORING,
  masking: BATCH_ITEM_MASKING,
  export: 'The audit log has an entry for each item.',
};
