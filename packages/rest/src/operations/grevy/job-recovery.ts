/** Ending the backoffs of jobs, and releasing the jobs of a dead worker (spec 38 §5). */
import { recoveredJobs, releaseJobsRequest, retryNowRequest } from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { releaseJobs, retryJobsNow } from '@grevy/gateway/commands/recover-jobs';
import { keyFromText, NO_KEY } from '@grevy/protocol';
import { jsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { ok } from '../../response.js';

export const JOB_RECOVERY_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/grevy/jobs/retry-now',
    summary: 'End the backoff of one job, of the jobs of a process instance, or of a job type',
    writes: true,
    permission: retryJobsNow.permission,
    body: jsonBody(retryNowRequest),
    response: ok(recoveredJobs),
    handle: async ({ body }, call) => {
      const [jobKey, processInstanceKey] = [body.jobKey, body.processInstanceKey].map((key) =>
        key === undefined ? undefined : givenKey(key),
      );
      return { count: await call.send(retryJobsNow, { ...body, jobKey, processInstanceKey }) };
    },
  }),
  operation({
    method: 'POST',
    path: '/grevy/jobs/release',
    summary: 'Make the active jobs of a worker available again, without waiting for their timeout',
    writes: true,
    permission: releaseJobs.permission,
    body: jsonBody(releaseJobsRequest),
    response: ok(recoveredJobs),
    handle: async ({ body }, call) => {
      const confirmedJobs = body.confirmedJobs?.map(({ jobKey, deadline }) => ({
        jobKey: keyFromText(jobKey) ?? NO_KEY,
        deadline: Number(deadline),
      }));
      return { count: await call.send(releaseJobs, { ...body, confirmedJobs }) };
    },
  }),
];
