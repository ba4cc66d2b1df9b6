/** Batch operations and their items, as they can be searched. */
import { maskByInstance, WITHOUT_VALUES } from '../../masking/entity-masking.js';
import { date, integer, json, key, refer, text, type Source } from '../../search/field.js';
import { entityOf } from '../entity-of.js';
import { ROOT_OF_INSTANCE } from '../sources.js';

export const BATCH_OPERATIONS = entityOf('batch-operations', {
  table: 'batchOperations',
  tenantId: undefined,
  tenantIds: 'tenantIds',
  permission: { name: 'BATCH.READ', resourceId: undefined },
  keyField: 'batchOperationKey',
  isReplicated: false,
  masking: WITHOUT_VALUES,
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
  constants: {},
});

function ofOperation(source: Source): Source {
  return refer('operation', 'batchOperations', 'key', source);
}

export const BATCH_OPERATION_ITEMS = entityOf('batch-operation-items', {
  table: 'batchOperationItems',
  tenantId: undefined,
  tenantIds: ofOperation('tenantIds'),
  permission: { name: 'BATCH.READ', resourceId: undefined },
  keyField: 'itemKey',
  isReplicated: false,
  masking: { maskRows: maskByInstance, searchedTexts: [], unsortable: ['errorMessage'] },
  fields: {
    batchOperationKey: text(ofOperation('batchOperationKey')),
    operationType: text(ofOperation('type')),
    itemKey: { ...text('itemKey'), isRequired: true },
    processInstanceKey: { ...key('instance'), isRequired: true },
    rootProcessInstanceKey: ROOT_OF_INSTANCE,
    state: text('state'),
    processedDate: date('processedMs'),
    errorMessage: text('errorMessage'),
  },
  constants: {},
});
