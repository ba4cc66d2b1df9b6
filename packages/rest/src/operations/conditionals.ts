/** The operations for conditional start events. */
import { conditionalEvaluationInstruction, evaluateConditionalResult } from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { evaluateConditional } from '@grevy/gateway/commands/evaluate-conditional';
import { keyToText } from '@grevy/protocol';
import { jsonBody } from '../http/request-body.js';
import { operation } from '../operation.js';
import { ok } from '../response.js';

export const CONDITIONAL_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/conditionals/evaluation',
    summary: 'Start a process instance at each conditional start event whose condition the variables meet',
    writes: true,
    permission: evaluateConditional.permission,
    body: jsonBody(conditionalEvaluationInstruction),
    response: ok(evaluateConditionalResult),
    handle: async ({ body: { processDefinitionKey, variables, tenantId = '' } }, call) => {
      const evaluation = await call.send(evaluateConditional, {
        processDefinitionKey: processDefinitionKey === undefined ? undefined : givenKey(processDefinitionKey),
        variables,
        tenantId,
      });
      return {
        conditionalEvaluationKey: keyToText(evaluation.key),
        tenantId: evaluation.tenantId,
        processInstances: evaluation.processInstances.map((started) => ({
          processDefinitionKey: keyToText(started.processDefinitionKey),
          processInstanceKey: keyToText(started.processInstanceKey),
        })),
      };
    },
  }),
];
