/** CONDITIONAL_SUBSCRIPTION (spec 30 §3.2): an event that waits for a condition to be true. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import { banningCommand, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { SINCE_8_9, STORED_ONLY_SINCE_8_9 } from '../schema/since.js';

export const conditionalSubscription = object((field) => ({
  /** The element instance in whose scope the condition is evaluated. The three instance keys are -1 for a start event. */
  scopeKey: field.key(NO_KEY),
  elementInstanceKey: field.key(NO_KEY),
  processInstanceKey: field.key(NO_KEY),
  processDefinitionKey: field.key(NO_KEY),
  bpmnProcessId: field.identifier(''),
  catchEventId: field.identifier(''),
  interrupting: field.boolean(true),
  /** The FEEL expression of the condition, including its leading `=`. */
  condition: field.identifier(''),
  variableNames: field.identifiers(),
  /** The variable events (`create`, `update`) that cause an evaluation; empty if there is no filter. */
  variableEvents: field.identifiers(),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /**
   * The engine counts the conditional events that it has triggered in each process instance. In a command, this is the count that
   * is expected when the command is processed. If the actual count differs, other triggers were processed in between.
   */
  expectedTriggerCount: field.long(0, STORED_ONLY_SINCE_8_9),
  /** The subscriptions to trigger. It is only set in TRIGGER_BATCH. */
  subscriptionKeys: field.keys(STORED_ONLY_SINCE_8_9),
}));

export const conditionalSubscriptionIntents = {
  CREATED: event(0, SINCE_8_9),
  TRIGGER: banningCommand(1, SINCE_8_9),
  TRIGGERED: event(2, SINCE_8_9),
  DELETED: event(3, SINCE_8_9),
  MIGRATED: event(4, SINCE_8_9),
  /** Grevy's own command, which replaces the TRIGGER commands of many subscriptions (ADR 129). */
  TRIGGER_BATCH: banningCommand(100, SINCE_8_9),
} as const;
