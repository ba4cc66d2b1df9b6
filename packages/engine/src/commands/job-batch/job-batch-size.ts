/**
 * Limits an activation to the jobs that fit into both the record and the gateway's response. The response has variables as JSON
 * text, which may be many times larger than in the record. If a job did not fit there, the gateway would have to yield it, and it
 * would be activated again without end.
 */
import { utf8Size, VALUE_TYPES, type ValueOf } from '@grevy/protocol';
import { SizeBudget } from '../../kernel/size-budget.js';
import { ANSWERED_JOB_BYTES, BATCH_RESERVE_BYTES } from '../../limits.js';

type Job = ValueOf<'JOB'>;

const SPACE_OF_KEY = ' '.repeat(8);

export class JobBatchSize {
  readonly #record: SizeBudget<Job>;
  readonly #answer: SizeBudget<Job>;

  /**
   * Creates the size budgets for one activation.
   * @param freeBytes the space that is left for the record
   * @param maxAnswerBytes the size of the largest response that the gateway can send
   */
  constructor(request: ValueOf<'JOB_BATCH'>, freeBytes: number, maxAnswerBytes: number) {
    const usedBytes = VALUE_TYPES.JOB_BATCH.value.measureSize(request) + BATCH_RESERVE_BYTES;
    this.#record = new SizeBudget(usedBytes, freeBytes, estimatedBytes, recordBytes);
    this.#answer = new SizeBudget(0, maxAnswerBytes, estimatedBytes, answerBytes);
  }

  /**
   * Accepts a job if both the record and the response have capacity for it. No job is added after the first that does not fit.
   */
  take(job: Job, businessId?: string): boolean {
    // The activated job will also carry a business id and the key of its root instance. To include them in the size, the job is
    // measured with two extra tags, which take at least as much space as those fields.
    const stored = businessId === undefined ? job : { ...job, tags: [...job.tags, businessId, SPACE_OF_KEY] };
    return this.#record.take(stored) && this.#answer.take(businessId ? stored : job);
  }
}

/** Returns the larger of a job's sizes in the record and in the response. */
export function largestFormBytes(job: Job): number {
  return Math.max(recordBytes(job), answerBytes(job));
}

/** Returns an upper bound on a job's size in both the record and the response. */
function estimatedBytes(job: Job): number {
  return VALUE_TYPES.JOB.value.estimateSize(job) + ANSWERED_JOB_BYTES;
}

function recordBytes(job: Job): number {
  return VALUE_TYPES.JOB.value.measureSize(job);
}

function answerBytes(job: Job): number {
  const { variables, customHeaders, type, worker, bpmnProcessId, elementId, tenantId, tags } = job;
  const texts = [
    variables,
    customHeaders,
    type,
    worker,
    bpmnProcessId,
    elementId,
    tenantId,
    job.leaseToken,
    ...tags,
  ];
  return texts.reduce((bytes, text) => bytes + utf8Size(text), ANSWERED_JOB_BYTES);
}
