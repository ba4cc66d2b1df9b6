/** Translates the gRPC call FailJob into its gateway command. */
import { failJob } from '../commands/fail-job.js';
import { durationMs, givenKeyOf } from '../grpc/int64.js';
import { commandRpc } from './unary-rpc.js';

export const failJobRpc = commandRpc('FailJob', failJob, {
  request: ({ jobKey, retries, retryBackOff, errorMessage, variables, jobLeaseToken }) => ({
    jobKey: givenKeyOf(jobKey),
    leaseToken: jobLeaseToken,
    retries,
    retryBackoffMs: durationMs(retryBackOff),
    errorMessage,
    variables,
  }),
  response: () => ({}),
});
