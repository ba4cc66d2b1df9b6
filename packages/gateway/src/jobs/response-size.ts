/** Fits the jobs of a batch into one response message (spec 01 §4.1). */
import { activatedJobSize } from '../grpc/contract.js';
import { activatedJob } from './activated-job.js';
import type { PolledJob } from './poll.js';

/** The maximum number of UTF-8 bytes for one UTF-16 code unit. */
const BYTES_PER_UNIT = 3;
/** An upper bound for the bytes that the protobuf tags, lengths and numeric fields of one job take. */
const FIXED_BYTES = 256;

/**
 * Splits a batch into the jobs that fit a message of `maxBytes`, and the rest. Jobs are taken in order; one that does
 * not fit is left out, later ones may still be taken.
 */
export function fitIntoMessage<J extends PolledJob>(
  jobs: readonly J[],
  maxBytes: number,
): { readonly fitting: readonly J[]; readonly tooMany: readonly J[] } {
  if (jobs.reduce((sum, job) => sum + upperBound(job), 0) <= maxBytes) {
    return { fitting: jobs, tooMany: [] };
  }
  const fitting: { readonly job: J; readonly size: number }[] = [];
  const tooMany: J[] = [];
  let jobBytes = 0;
  let messageBytes = 0;
  for (const job of jobs) {
    const size = activatedJobSize(activatedJob(job.key, job.job, job.businessId));
    if (jobBytes + size > maxBytes) {
      tooMany.push(job);
      continue;
    }
    jobBytes += size;
    messageBytes += sizeInMessage(size);
    fitting.push({ job, size });
  }
  while (messageBytes > maxBytes) {
    const last = fitting.pop();
    if (last === undefined) break;
    messageBytes -= sizeInMessage(last.size);
    tooMany.push(last.job);
  }
  return { fitting: fitting.map(({ job }) => job), tooMany };
}

/** Returns a cheap upper bound of a job's encoded size, so that jobs have to be measured exactly only near the limit. */
function upperBound({ job, businessId = '' }: PolledJob): number {
  // A task listener's job repeats some of its headers as the properties of the user task.
  const headerCopies = job.jobKind === 'TASK_LISTENER' ? 2 : 1;
  const units =
    job.variables.length +
    job.customHeaders.length * headerCopies +
    job.type.length +
    job.worker.length +
    job.bpmnProcessId.length +
    job.elementId.length +
    job.tenantId.length +
    job.leaseToken.length +
    businessId.length +
    job.tags.reduce((length, tag) => length + tag.length + 1, 0);
  return FIXED_BYTES + BYTES_PER_UNIT * units;
}

/** A job's size with the tag and the length in front of it. */
function sizeInMessage(size: number): number {
  let lengthBytes = 1;
  for (let rest = size; rest >= 0x80; rest >>>= 7) lengthBytes++;
  return 1 + lengthBytes + size;
}
