/** Translates the gRPC call SetVariables into its gateway command. */
import { setVariables } from '../commands/set-variables.js';
import { givenKeyOf, int64OfKey, operationReferenceOf } from '../grpc/int64.js';
import { commandRpc } from './unary-rpc.js';

export const setVariablesRpc = commandRpc('SetVariables', setVariables, {
  request: (message) => ({
    elementInstanceKey: givenKeyOf(message.elementInstanceKey),
    variables: message.variables,
    local: message.local,
    operationReference: operationReferenceOf(message),
  }),
  response: ({ key }) => ({ key: int64OfKey(key) }),
});
