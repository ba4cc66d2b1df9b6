/** Translates the gRPC call UpdateJobPriority into its gateway command. */
import { updateJob } from '../commands/update-job.js';
import { invalidArgument } from '../errors.js';
import { givenKeyOf, operationReferenceOf } from '../grpc/int64.js';
import { commandRpc } from './unary-rpc.js';

export const updateJobPriorityRpc = commandRpc('UpdateJobPriority', updateJob, {
  request: (message) => {
    const { jobKey, priority, jobLeaseToken } = message;
    if (priority === undefined)
      throw invalidArgument('Expected to update the priority of a job, but no priority was given.');
    return {
      jobKey: givenKeyOf(jobKey),
      priority,
      leaseToken: jobLeaseToken,
      operationReference: operationReferenceOf(message),
    };
  },
  response: () => ({}),
});
