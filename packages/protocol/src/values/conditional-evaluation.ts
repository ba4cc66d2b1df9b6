/**
 * CONDITIONAL_EVALUATION (spec 30 §3.3): a client asks the engine to evaluate the conditional start events against given
 * variables.
 */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { EMPTY_DOCUMENT } from '../json-text.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { SINCE_8_9 } from '../schema/since.js';

const startedProcessInstance = object((field) => ({
  processDefinitionKey: field.key(),
  processInstanceKey: field.key(),
}));

export const conditionalEvaluation = object((field) => ({
  /** The process definition to evaluate. Without a key, the latest version of every process of the tenant is evaluated. */
  processDefinitionKey: field.key(NO_KEY),
  variables: field.document(EMPTY_DOCUMENT),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /** The process instances that were started. It is only set in EVALUATED. */
  startedProcessInstances: field.listOf(startedProcessInstance),
}));
export type ConditionalEvaluationValue = Infer<typeof conditionalEvaluation>;

export const conditionalEvaluationIntents = {
  EVALUATE: command(0, SINCE_8_9),
  EVALUATED: event(1, SINCE_8_9),
} as const;
