/** CompleteJob. */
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

/** A field that is absent keeps the attribute; one that is present and empty clears it. */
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
