/** Translates the gRPC call CancelProcessInstance into its gateway command. */
import { cancelProcessInstance } from '../commands/cancel-process-instance.js';
import { givenKeyOf, operationReferenceOf } from '../grpc/int64.js';
import { commandRpc } from './unary-rpc.js';

export const cancelProcessInstanceRpc = commandRpc('CancelProcessInstance', cancelProcessInstance, {
  request: (message) => ({
    processInstanceKey: givenKeyOf(message.processInstanceKey),
    operationReference: operationReferenceOf(message),
  }),
  response: () => ({}),
});
