/** The searchable fields of the items of batch operations. */
import { date, key, refer, type Source, text } from '../../search/field.js';
import { searchableOf } from '../../search/searchable-of.js';
import { ROOT_OF_INSTANCE } from '../shared-fields.js';

function ofOperation(source: Source): Source {
  return refer('operation', 'batchOperations', 'key', source);
}

/**
 * SQL for sorting item keys. They are stored as text, and have more than 16 digits from partition 5 on, so a text order would be
 * wrong. Each extra digit adds a leading tilde, which sorts longer keys last. Keys of 16 digits are unchanged, so their cursors
 * still work with older brokers.
 */
const ITEM_KEY_ORDER = "(substr('~~~', 1, length(CAST(itemKey AS INTEGER)) - 16) || itemKey)";

export const BATCH_ITEM_FIELDS = searchableOf('batch-operation-items', {
  table: 'batchOperationItems',
  tenantId: undefined,
  tenantIds: ofOperation('tenantIds'),
  permission: { name: 'BATCH.READ', resourceId: undefined },
  keyField: 'itemKey',
  isReplicated: false,
  fields: {
    batchOperationKey: text(ofOperation('batchOperationKey')),
    operationType: text(ofOperation('type')),
    itemKey: { ...text('itemKey'), sortedBy: ITEM_KEY_ORDER, isRequired: true },
    processInstanceKey: { ...key('instance'), isRequired: true },
    rootProcessInstanceKey: ROOT_OF_INSTANCE,
    state: text('state'),
    processedDate: date('processedMs'),
    errorMessage: text('errorMessage'),
  },
});
