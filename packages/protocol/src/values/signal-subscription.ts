/** SIGNAL_SUBSCRIPTION (spec 03 §8.27): an event that waits for a signal. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import { event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { SINCE_8_9, type Since } from '../schema/since.js';

/**
 * The version information of the field `tenantId`. Record format 8.3 already shows this field, but storing a tenant other than
 * the default needs the feature level of 8.9.
 */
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
