/** Translates the gRPC call CompleteJob into its gateway command. */
import type { GivenUserTaskAttributes } from '@grevy/protocol';
import { completeJob } from '../commands/complete-job.js';
import { givenKeyOf } from '../grpc/int64.js';
import type { JobResultCorrections } from '../grpc/messages.js';
import { commandRpc } from './unary-rpc.js';

export const completeJobRpc = commandRpc('CompleteJob', completeJob, {
  request: ({ jobKey, variables, result, jobLeaseToken, businessId }) => ({
    jobKey: givenKeyOf(jobKey),
    leaseToken: jobLeaseToken,
    variables,
    businessId,
    result: result
      ? { ...result, corrections: result.corrections ? correctionsOf(result.corrections) : undefined }
      : undefined,
  }),
  response: () => ({}),
});

/** Converts the corrections of a task listener. An absent field keeps the attribute, and an empty field clears it. */
function correctionsOf(corrections: JobResultCorrections): GivenUserTaskAttributes {
  const { assignee, dueDate, followUpDate, candidateGroups, candidateUsers, priority } = corrections;
  return {
    assignee,
    dueDate,
    followUpDate,
    candidateGroups: candidateGroups?.values,
    candidateUsers: candidateUsers?.values,
    priority,
  };
}
