/** The searchable fields of correlations. */
import { date, integer, key, text } from '../../search/field.js';
import { READ_INSTANCES } from '../../search/permissions.js';
import { searchableOf } from '../../search/searchable-of.js';
import { ownerIn, referringKey } from '../referring-rows.js';
import {
  businessIdAtCreation,
  ofDefinition,
  PROCESS_ID,
  ROOT_OF_INSTANCE,
  scopeKey,
  TENANT_ID,
} from '../shared-fields.js';

export const CORRELATION_FIELDS = searchableOf('correlated-message-subscriptions', {
  table: 'correlations',
  tenantId: ofDefinition('definition', TENANT_ID),
  permission: { name: READ_INSTANCES, resourceId: ofDefinition('definition', PROCESS_ID) },
  keyField: 'subscriptionKey',
  isReplicated: false,
  fields: {
    subscriptionKey: {
      ...referringKey('subscription', {
        owner: ownerIn('messageSubscriptions'),
        ofInstance: (instance) => `instance = ${instance}`,
        sharesPartition: true,
      }),
      isRequired: true,
    },
    messageKey: { ...key('message'), isRequired: true },
    messageName: text('messageName'),
    correlationKey: text('correlationKey'),
    correlationTime: { ...date('correlatedMs'), isRequired: true },
    partitionId: integer(`correlations.key / ${2 ** 45}`),
    elementId: text('elementId'),
    elementInstanceKey: scopeKey('elementInstance'),
    processInstanceKey: key('instance'),
    rootProcessInstanceKey: ROOT_OF_INSTANCE,
    businessId: businessIdAtCreation('correlations', 'subscription'),
    processDefinitionKey: key('definition'),
    processDefinitionId: text(ofDefinition('definition', PROCESS_ID)),
    tenantId: text(ofDefinition('definition', TENANT_ID)),
  },
});
