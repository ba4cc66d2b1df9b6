/** Jobs: activation by workers, their outcome, and their search. */
import {
  batchOperationCreatedResult,
  jobActivationRequest,
  jobActivationResult,
  jobBatchUpdateRequest,
  type jobChangeset,
  jobCompletionRequest,
  jobErrorRequest,
  jobFailRequest,
  jobUpdateRequest,
  type Read,
} from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { completeJob } from '@grevy/gateway/commands/complete-job';
import { permissionToCreate } from '@grevy/gateway/commands/create-batch-operation';
import { failJob } from '@grevy/gateway/commands/fail-job';
import { throwError } from '@grevy/gateway/commands/throw-error';
import { type JobChangeset, jobChangesOf, updateJob } from '@grevy/gateway/commands/update-job';
import { EMPTY_DOCUMENT, perResource } from '@grevy/protocol';
import { startBatchOperation } from '../batch-operation-requests.js';
import { invalidArgument } from '../problem.js';
import { ok } from '../response.js';
import { jsonBody, optionalJsonBody } from '../http/request-body.js';
import { activateJobs } from '../jobs/activation.js';
import { operation } from '../operation.js';
import { search } from '../search.js';
import { commandOperation } from '../command-operation.js';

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
  search('jobs', 'Search jobs'),
  commandOperation({
    method: 'POST',
    path: '/jobs/{jobKey}/completion',
    summary: 'Say that a job is done',
    command: completeJob,
    body: optionalJsonBody(jobCompletionRequest),
    request: ({ path, body }) => ({
      jobKey: givenKey(path.jobKey),
      ...leaseOf(body),
      variables: { document: body.variables ?? EMPTY_DOCUMENT },
      result: body.result,
      businessId: body.businessId,
    }),
  }),
  commandOperation({
    method: 'POST',
    path: '/jobs/{jobKey}/failure',
    summary: 'Say that a job could not be done. Without retries it becomes an incident',
    command: failJob,
    body: optionalJsonBody(jobFailRequest),
    request: ({ path, body }) => ({
      jobKey: givenKey(path.jobKey),
      ...leaseOf(body),
      retries: body.retries,
      errorMessage: body.errorMessage ?? '',
      retryBackoffMs: Number(body.retryBackOff),
      variables: body.variables ?? '',
    }),
  }),
  commandOperation({
    method: 'POST',
    path: '/jobs/{jobKey}/error',
    summary: 'Throw a BPMN error, which an error event may catch',
    command: throwError,
    body: jsonBody(jobErrorRequest),
    request: ({ path, body }) => ({
      jobKey: givenKey(path.jobKey),
      ...leaseOf(body),
      errorCode: body.errorCode,
      errorMessage: body.errorMessage ?? '',
      variables: body.variables ?? '',
    }),
  }),
  commandOperation({
    method: 'PATCH',
    path: '/jobs/{jobKey}',
    summary: 'Change the retries or the priority of a job, or the time that its worker has',
    command: updateJob,
    body: jsonBody(jobUpdateRequest),
    request: ({ path, body }) => ({
      jobKey: givenKey(path.jobKey),
      ...leaseOf(body),
      ...changesetOf(body.changeset),
      expected: body.expected,
      operationReference: body.operationReference,
    }),
  }),
  operation({
    method: 'POST',
    path: '/jobs/batch-update',
    summary: 'Change the retries, the priority or the timeout of all open jobs that a filter matches',
    writes: true,
    permission: permissionToCreate('UPDATE_JOB'),
    body: jsonBody(jobBatchUpdateRequest),
    response: ok(batchOperationCreatedResult),
    handle: ({ body }, call) => {
      const { filter, changeset } = body;
      if (filter.kind === 'all' && filter.filters.length === 0)
        throw invalidArgument('At least one filter condition is required.');
      if (changeset.retries !== undefined && changeset.retries < 1)
        throw invalidArgument(`The value for retries is '${changeset.retries}' but must be greater than 0.`);
      const jobChanges = jobChangesOf(changesetOf(changeset));
      return startBatchOperation(call, { batchOperationType: 'UPDATE_JOB', jobChanges }, body);
    },
  }),
];

function changesetOf({ retries, timeout, priority }: Read<typeof jobChangeset>): JobChangeset {
  return { retries, priority, timeoutMs: timeout === undefined ? undefined : Number(timeout) };
}

function leaseOf(
  body: Partial<Pick<Read<typeof jobFailRequest>, 'jobLeaseToken' | 'leaseToken' | 'ignoreLease'>>,
) {
  return { leaseToken: body.jobLeaseToken || body.leaseToken, ignoresLease: body.ignoreLease };
}
