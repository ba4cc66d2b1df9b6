/** The searchable fields of batch operations. */
import { date, integer, json, text } from '../../search/field.js';
import { searchableOf } from '../../search/searchable-of.js';

export const BATCH_OPERATION_FIELDS = searchableOf('batch-operations', {
  table: 'batchOperations',
  tenantId: undefined,
  tenantIds: 'tenantIds',
  permission: { name: 'BATCH.READ', resourceId: undefined },
  keyField: 'batchOperationKey',
  isReplicated: false,
  fields: {
    batchOperationKey: { ...text('batchOperationKey'), isRequired: true },
    batchOperationType: text('type'),
    state: text('state'),
    startDate: { ...date('startedMs'), isRequired: true },
    endDate: date('endedMs'),
    actorType: text('actorType'),
    actorId: text('actorId'),
    operationsTotalCount: integer('total'),
    operationsFailedCount: integer('failed'),
    operationsCompletedCount: integer('completed'),
    errors: json('errors', []),
  },
  hidden: { operationType: text('type') },
});
