/** SIGNAL_SUBSCRIPTION (spec 03 §8.27): an event that waits for a signal. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import { event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { SINCE_8_9, type Since } from '../schema/since.js';

/** The marker for the tenant field. Format 8.3 already shows that field, but older brokers can store only the default tenant. */
const SHOWN_SINCE_8_3: Since = { ...SINCE_8_9, recordFormat: '8.3' };

export const signalSubscription = object((field) => ({
  processDefinitionKey: field.key(NO_KEY),
  bpmnProcessId: field.identifier(''),
  signalName: field.identifier(''),
  /** Id of the catch or start event. */
  catchEventId: field.identifier(''),
  /** The key of the element instance that waits for the signal; `NO_KEY` for a start event. */
  catchEventInstanceKey: field.key(NO_KEY),
  tenantId: field.identifier(DEFAULT_TENANT_ID, SHOWN_SINCE_8_3),
}));

export const signalSubscriptionIntents = {
  CREATED: event(0),
  DELETED: event(1),
  MIGRATED: event(2, SINCE_8_9),
} as const;
