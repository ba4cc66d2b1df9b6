/** PROCESS_EVENT (spec 03 §8.14): an event is handed to a scope. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { EMPTY_DOCUMENT } from '../json-text.js';
import { NO_KEY } from '../key.js';
import { event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_4 } from '../schema/since.js';

export const processEvent = object((field) => ({
  /** The key of the element instance that receives the event, or the process definition key for a start event. */
  scopeKey: field.key(),
  /** The ID of the element that the event triggers. */
  targetElementId: field.identifier(),
  /** The event's variables; empty in TRIGGERED. */
  variables: field.document(EMPTY_DOCUMENT),
  processDefinitionKey: field.key(NO_KEY),
  processInstanceKey: field.key(NO_KEY),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /** The value of the FEEL function `caught error()`, if the triggered element calls that function. It is empty in TRIGGERED. */
  caughtError: field.document(EMPTY_DOCUMENT, STORED_ONLY_SINCE_1_4),
}));

export const processEventIntents = {
  TRIGGERING: event(0),
  TRIGGERED: event(1),
} as const;
