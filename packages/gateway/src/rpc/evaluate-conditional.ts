/** Translates the gRPC call EvaluateConditional into its gateway command. */
import { evaluateConditional } from '../commands/evaluate-conditional.js';
import { type GivenKey, givenKeyText } from '../given-key.js';
import { givenKeyOf, int64OfKey } from '../grpc/int64.js';
import { commandRpc } from './unary-rpc.js';

export const evaluateConditionalRpc = commandRpc('EvaluateConditional', evaluateConditional, {
  request: ({ processDefinitionKey, variables, tenantId }) => ({
    processDefinitionKey:
      processDefinitionKey === undefined ? undefined : optionalKey(givenKeyOf(processDefinitionKey)),
    variables,
    tenantId,
  }),
  response: ({ key, tenantId, processInstances }) => ({
    processInstances: processInstances.map((started) => ({
      processDefinitionKey: int64OfKey(started.processDefinitionKey),
      processInstanceKey: int64OfKey(started.processInstanceKey),
    })),
    conditionalEvaluationKey: int64OfKey(key),
    tenantId,
  }),
});

/** Clients that fill in defaults send 0 for a key that is not set. */
function optionalKey(key: GivenKey): GivenKey | undefined {
  return givenKeyText(key) === '0' ? undefined : key;
}
