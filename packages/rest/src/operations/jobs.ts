/** Jobs: activation by workers, their outcome, and their search. */
import {
  jobActivationRequest,
  jobActivationResult,
  jobCompletionRequest,
  jobErrorRequest,
  jobFailRequest,
  jobUpdateRequest,
} from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { completeJob } from '@grevy/gateway/commands/complete-job';
import { failJob } from '@grevy/gateway/commands/fail-job';
import { throwError } from '@grevy/gateway/commands/throw-error';
import { updateJob } from '@grevy/gateway/commands/update-job';
import { EMPTY_DOCUMENT, perResource } from '@grevy/protocol';
import { NO_CONTENT, ok } from '../response.js';
import { jsonBody, optionalJsonBody } from '../http/request-body.js';
import { activateJobs } from '../jobs/activation.js';
import { operation } from '../operation.js';
import { search } from '../search.js';

export const JOB_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/jobs/activation',
    summary: 'Take jobs of a type, and wait for some if there are none',
    writes: true,
    permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
    body: jsonBody(jobActivationRequest),
    response: ok(jobActivationResult),
    handle: ({ body }, call) => activateJobs(body, call),
  }),
  search({
    path: '/jobs/search',
    summary: 'Search jobs',
    kind: 'jobs',
  }),
  operation({
    method: 'POST',
    path: '/jobs/{jobKey}/completion',
    summary: 'Say that a job is done',
    writes: true,
    permission: completeJob.permission,
    body: optionalJsonBody(jobCompletionRequest),
    response: NO_CONTENT,
    handle: async ({ path, body }, call) => {
      await call.send(completeJob, {
        jobKey: givenKey(path.jobKey),
        variables: { document: body.variables ?? EMPTY_DOCUMENT },
        result: body.result,
      });
      return undefined;
    },
  }),
  operation({
    method: 'POST',
    path: '/jobs/{jobKey}/failure',
    summary: 'Say that a job could not be done. Without retries it becomes an incident',
    writes: true,
    permission: failJob.permission,
    body: optionalJsonBody(jobFailRequest),
    response: NO_CONTENT,
    handle: async ({ path, body }, call) => {
      await call.send(failJob, {
        jobKey: givenKey(path.jobKey),
        retries: body.retries,
        errorMessage: body.errorMessage ?? '',
        retryBackoffMs: Number(body.retryBackOff),
        variables: body.variables ?? '',
      });
      return undefined;
    },
  }),
  operation({
    method: 'POST',
    path: '/jobs/{jobKey}/error',
    summary: 'Throw a BPMN error, which an error event may catch',
    writes: true,
    permission: throwError.permission,
    body: jsonBody(jobErrorRequest),
    response: NO_CONTENT,
    handle: async ({ path, body }, call) => {
      await call.send(throwError, {
        jobKey: givenKey(path.jobKey),
        errorCode: body.errorCode,
        errorMessage: body.errorMessage ?? '',
        variables: body.variables ?? '',
      });
      return undefined;
    },
  }),
  operation({
    method: 'PATCH',
    path: '/jobs/{jobKey}',
    summary: 'Change the retries of a job, or the time that its worker has',
    writes: true,
    permission: updateJob.permission,
    body: jsonBody(jobUpdateRequest),
    response: NO_CONTENT,
    handle: async ({ path, body }, call) => {
      const { retries, timeout } = body.changeset;
      await call.send(updateJob, {
        jobKey: givenKey(path.jobKey),
        retries,
        timeoutMs: timeout === undefined ? undefined : Number(timeout),
        operationReference: body.operationReference,
      });
      return undefined;
    },
  }),
];
