/** The schemas of the published API for the evaluation of conditional start events. */
import { listOf, object } from '../schema/composites.js';
import { document, key, text } from '../schema/scalars.js';
import { named, optional } from '../schema/schema.js';

export const conditionalEvaluationInstruction = named(
  'ConditionalEvaluationInstruction',
  object({ tenantId: optional(text), processDefinitionKey: optional(key), variables: document }),
);

const processInstanceReference = named(
  'ProcessInstanceReference',
  object({ processDefinitionKey: key, processInstanceKey: key }),
);

export const evaluateConditionalResult = named(
  'EvaluateConditionalResult',
  object({
    conditionalEvaluationKey: key,
    tenantId: text,
    processInstances: listOf(processInstanceReference),
  }),
);
