/** Translates the gRPC call UpdateJobRetries into its gateway command. */
import { updateJobRetries } from '../commands/update-job-retries.js';
import { givenKeyOf, operationReferenceOf } from '../grpc/int64.js';
import { commandRpc } from './unary-rpc.js';

export const updateJobRetriesRpc = commandRpc('UpdateJobRetries', updateJobRetries, {
  request: (message) => ({
    jobKey: givenKeyOf(message.jobKey),
    retries: message.retries,
    operationReference: operationReferenceOf(message),
    leaseToken: message.jobLeaseToken,
  }),
  response: () => ({}),
});
