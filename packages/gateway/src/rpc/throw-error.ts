/** Translates the gRPC call ThrowError into its gateway command. */
import { throwError } from '../commands/throw-error.js';
import { givenKeyOf } from '../grpc/int64.js';
import { commandRpc } from './unary-rpc.js';

export const throwErrorRpc = commandRpc('ThrowError', throwError, {
  request: ({ jobKey, errorCode, errorMessage, variables, jobLeaseToken }) => ({
    jobKey: givenKeyOf(jobKey),
    leaseToken: jobLeaseToken,
    errorCode,
    errorMessage,
    variables,
  }),
  response: () => ({}),
});
