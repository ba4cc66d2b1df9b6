/** Translates the gRPC call UpdateJobTimeout into its gateway command. */
import { updateJobTimeout } from '../commands/update-job-timeout.js';
import { durationMs, givenKeyOf, operationReferenceOf } from '../grpc/int64.js';
import { commandRpc } from './unary-rpc.js';

export const updateJobTimeoutRpc = commandRpc('UpdateJobTimeout', updateJobTimeout, {
  request: (message) => ({
    jobKey: givenKeyOf(message.jobKey),
    timeoutMs: durationMs(message.timeout),
    operationReference: operationReferenceOf(message),
    leaseToken: message.jobLeaseToken,
  }),
  response: () => ({}),
});
