/**
 * PROCESS_INSTANCE_RESULT (spec 03 §8.13): the response to creating an instance and awaiting its result. It is never written to a
 * log.
 */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { EMPTY_DOCUMENT } from '../json-text.js';
import { NO_KEY } from '../key.js';
import { event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { SINCE_8_9 } from '../schema/since.js';

export const processInstanceResult = object((field) => ({
  bpmnProcessId: field.identifier(''),
  processDefinitionKey: field.key(NO_KEY),
  version: field.int(-1),
  processInstanceKey: field.key(NO_KEY),
  /** The variables of the root scope: the requested ones, or all if none were requested. */
  variables: field.document(EMPTY_DOCUMENT),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  tags: field.identifiers(SINCE_8_9),
  businessId: field.identifier('', SINCE_8_9),
}));

export const processInstanceResultIntents = {
  COMPLETED: event(0),
} as const;
