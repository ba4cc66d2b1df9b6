/** MESSAGE_START_EVENT_SUBSCRIPTION (spec 03 §8.24): a process that a message starts. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { EMPTY_DOCUMENT } from '../json-text.js';
import { NO_KEY } from '../key.js';
import { event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { SINCE_8_10 } from '../schema/since.js';
import { traceparentField } from './traceparent.js';

export const messageStartEventSubscription = object((field) => ({
  processDefinitionKey: field.key(NO_KEY),
  bpmnProcessId: field.identifier(''),
  startEventId: field.identifier(''),
  messageName: field.identifier(''),
  /** The created process instance. This field and the next three are only set in CORRELATED. */
  processInstanceKey: field.key(NO_KEY),
  messageKey: field.key(NO_KEY),
  correlationKey: field.identifier(''),
  variables: field.document(EMPTY_DOCUMENT),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /** In CORRELATED, the business ID of the message, which the created instance also gets. */
  businessId: field.identifier('', SINCE_8_10),
  traceparent: traceparentField(field),
}));

export const messageStartEventSubscriptionIntents = {
  CREATED: event(0),
  CORRELATED: event(1),
  DELETED: event(2),
} as const;
