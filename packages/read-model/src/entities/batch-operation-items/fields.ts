/** The searchable fields of the items of batch operations. */
import { date, key, refer, type Source, text } from '../../search/field.js';
import { searchableOf } from '../../search/searchable-of.js';
import { ROOT_OF_INSTANCE } from '../shared-fields.js';

function ofOperation(source: Source): Source {
  return refer('operation', 'batchOperations', 'key', source);
}

/**
 * An SQL expression that sorts item keys numerically, although they are stored as text. From partition 5 on, keys have more than
 * 16 digits. Each extra digit adds a leading tilde, which sorts after all digits. Keys of 16 digits stay unchanged, so that older
 * brokers still understand their page cursors.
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
