/** Builds the command that completes or fails a job, or throws a BPMN error for it. */
import { VALUE_TYPES, type CommandRequest, type Key } from '@grevy/protocol';
import { senderOf } from '../actor.js';
import { jobResultOf } from '../partition/ad-hoc-requests.js';
import { documentOf, requestOf } from '../partition/command-requests.js';
import type { JobEnd } from './test-job.js';

/**
 * Returns the command that ends a job, or undefined if the job is kept without a response.
 * @param retriesLeft the job's current retries. A failure subtracts one unless it specifies the retries.
 * @param ignoresLease true for a job that a worker has activated with a lease
 */
export function jobEndRequest(
  key: Key,
  retriesLeft: number,
  end: JobEnd,
  ignoresLease = false,
): CommandRequest<'JOB'> | undefined {
  const { create } = VALUE_TYPES.JOB.value;
  switch (end.kind) {
    case 'complete': {
      const value = create({
        variables: documentOf(end.variables),
        result: jobResultOf(end.result),
        ignoresLease,
        businessId: end.result?.businessId ?? '',
      });
      return { ...requestOf('JOB', 'COMPLETE', key, value), sender: senderOf(end) };
    }
    case 'fail': {
      const { errorMessage = '', retries = Math.max(retriesLeft - 1, 0), retryBackOffMs = 0 } = end;
      const variables = documentOf(end.variables);
      const value = create({ errorMessage, retries, retryBackoff: retryBackOffMs, variables, ignoresLease });
      return requestOf('JOB', 'FAIL', key, value);
    }
    case 'throwError': {
      const { errorCode, errorMessage = '' } = end;
      const value = create({ errorCode, errorMessage, variables: documentOf(end.variables), ignoresLease });
      return requestOf('JOB', 'THROW_ERROR', key, value);
    }
    case 'keep':
      return undefined;
  }
}
