/** The schemas of the published API for the evaluation of conditional start events. */
import { listOf, namedObject } from '../schema/composites.js';
import { document, key, text } from '../schema/scalars.js';
import { optional } from '../schema/schema.js';

export const conditionalEvaluationInstruction = namedObject('ConditionalEvaluationInstruction', {
  tenantId: optional(text),
  processDefinitionKey: optional(key),
  variables: document,
});

const processInstanceReference = namedObject('ProcessInstanceReference', {
  processDefinitionKey: key,
  processInstanceKey: key,
});

export const evaluateConditionalResult = namedObject('EvaluateConditionalResult', {
  conditionalEvaluationKey: key,
  tenantId: text,
  processInstances: listOf(processInstanceReference),
});
