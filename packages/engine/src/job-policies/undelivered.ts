/** A gateway yields a polled job that no worker has received by failing it with unchanged retries (spec 01 §4.1). */
import { UNDELIVERED_JOB_MESSAGES, type JobValue } from '@grevy/protocol';

export function isUndelivered(job: JobValue, { retries, errorMessage }: JobValue): boolean {
  return (
    retries === job.retries &&
    Object.values(UNDELIVERED_JOB_MESSAGES).some((start) => errorMessage.startsWith(start))
  );
}
