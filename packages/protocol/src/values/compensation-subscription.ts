/** COMPENSATION_SUBSCRIPTION (spec 30 §1.4): one completion of an activity that can be compensated. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { banningCommand, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { SINCE_8_9 } from '../schema/since.js';

export const compensationSubscription = object((field) => ({
  processInstanceKey: field.key(NO_KEY),
  processDefinitionKey: field.key(NO_KEY),
  compensableActivityId: field.identifier(''),
  compensableActivityInstanceKey: field.key(NO_KEY),
  /** The flow scope instance in which the activity completed. */
  compensableActivityScopeKey: field.key(NO_KEY),
  /** The ID of the compensation handler. It is empty for a scope that has no handler itself, but contains activities that do. */
  compensationHandlerId: field.identifier(''),
  /** The key of the handler's element instance. It and the two `throwEvent…` fields are set from the record TRIGGERED on. */
  compensationHandlerInstanceKey: field.key(NO_KEY),
  throwEventId: field.identifier(''),
  throwEventInstanceKey: field.key(NO_KEY),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
}));
export type CompensationSubscriptionValue = Infer<typeof compensationSubscription>;

export const compensationSubscriptionIntents = {
  CREATED: event(0, SINCE_8_9),
  TRIGGERED: event(1, SINCE_8_9),
  COMPLETED: event(2, SINCE_8_9),
  DELETED: event(3, SINCE_8_9),
  MIGRATED: event(4, SINCE_8_9),
  /** Grevy's own command, which starts the handlers that did not fit into the batch of the throw event. */
  CONTINUE: banningCommand(100, SINCE_8_9),
} as const;
