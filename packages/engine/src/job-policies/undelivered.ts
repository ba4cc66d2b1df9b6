/**
 * Recognizes the failure with which a gateway gives back a polled job that it could not deliver to a worker. Such a failure
 * leaves the job's retries unchanged (spec 01 §4.1).
 */
import { UNDELIVERED_JOB_MESSAGES, type JobValue } from '@grevy/protocol';

export function isUndelivered(job: JobValue, { retries, errorMessage }: JobValue): boolean {
  return (
    retries === job.retries &&
    Object.values(UNDELIVERED_JOB_MESSAGES).some((start) => errorMessage.startsWith(start))
  );
}
