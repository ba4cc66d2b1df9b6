/** The parts of requests about a job that follow from its activation. */
import type { ActivatedJob, FailJobRequest } from '@grevy/protocol/gateway-messages/client';
import { YIELD_MESSAGES } from '@grevy/protocol/job-delivery';

/** Identifies a job in a request. The lease token, if there is one, also identifies the activation. */
export interface JobReference {
  readonly jobKey: string;
  readonly jobLeaseToken?: string;
}

export function referenceTo({ key, jobLeaseToken }: ActivatedJob): JobReference {
  return jobLeaseToken === undefined ? { jobKey: key } : { jobKey: key, jobLeaseToken };
}

/** Returns the failure that yields a job which no handler has seen. The job keeps its retries, and gets no backoff. */
export function yieldOf(job: ActivatedJob, reason: string): FailJobRequest {
  const errorMessage = `${YIELD_MESSAGES.CLIENT_GONE}: ${reason}`;
  return { ...referenceTo(job), retries: job.retries, errorMessage };
}
