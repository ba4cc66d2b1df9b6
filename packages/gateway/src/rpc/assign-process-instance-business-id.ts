/** AssignProcessInstanceBusinessId. */
import { GrpcError, StatusCode } from '../grpc/status.js';
import type { UnaryRpc } from './unary-rpc.js';

export const assignProcessInstanceBusinessIdRpc: UnaryRpc<'AssignProcessInstanceBusinessId'> = {
  name: 'AssignProcessInstanceBusinessId',
  needs: 'operator',
  permission: 'none',
  handle: () =>
    Promise.reject(
      new GrpcError(StatusCode.UNIMPLEMENTED, 'AssignProcessInstanceBusinessId is not supported.'),
    ),
};
