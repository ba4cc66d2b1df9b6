/** UpdateJobPriority. */
import { GrpcError, StatusCode } from '../grpc/status.js';
import type { UnaryRpc } from './unary-rpc.js';

export const updateJobPriorityRpc: UnaryRpc<'UpdateJobPriority'> = {
  name: 'UpdateJobPriority',
  needs: 'operator',
  permission: 'none',
  handle: () =>
    Promise.reject(new GrpcError(StatusCode.UNIMPLEMENTED, 'UpdateJobPriority is not supported.')),
};
