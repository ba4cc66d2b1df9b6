/** Translates the gRPC call AssignProcessInstanceBusinessId into its gateway command. */
import { assignBusinessId } from '../commands/assign-business-id.js';
import { givenKeyOf } from '../grpc/int64.js';
import { commandRpc } from './unary-rpc.js';

export const assignProcessInstanceBusinessIdRpc = commandRpc(
  'AssignProcessInstanceBusinessId',
  assignBusinessId,
  {
    request: ({ processInstanceKey, businessId }) => ({
      processInstanceKey: givenKeyOf(processInstanceKey),
      businessId,
    }),
    response: () => ({}),
  },
);
