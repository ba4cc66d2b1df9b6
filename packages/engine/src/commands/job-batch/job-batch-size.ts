/**
 * How many jobs one activation may hand out: as many as fit into the record, and into the message in which the gateway
 * sends them to the worker. There variables are JSON text, which may be many times larger than in the record (`false` is
 * one byte there). A job that a gateway could only yield would be activated again, without end.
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
   * @param freeBytes capacity for the record
   * @param maxAnswerBytes largest message that the gateway sends
   */
  constructor(request: ValueOf<'JOB_BATCH'>, freeBytes: number, maxAnswerBytes: number) {
    const usedBytes = VALUE_TYPES.JOB_BATCH.value.measureSize(request) + BATCH_RESERVE_BYTES;
    this.#record = new SizeBudget(usedBytes, freeBytes, estimatedBytes, recordBytes);
    this.#answer = new SizeBudget(0, maxAnswerBytes, estimatedBytes, answerBytes);
  }

  /** Takes a job if both have capacity for it; after the first that does not fit there are no further ones. */
  take(job: Job, businessId?: string): boolean {
    // In the record, a business id takes as much space as one more tag would, and the key of the root instance no more than another.
    const stored = businessId === undefined ? job : { ...job, tags: [...job.tags, businessId, SPACE_OF_KEY] };
    return this.#record.take(stored) && this.#answer.take(businessId ? stored : job);
  }
}

/** The larger of the two sizes of a job: what kept it from being activated. */
export function largestFormBytes(job: Job): number {
  return Math.max(recordBytes(job), answerBytes(job));
}

/** No text takes more than this in either form. */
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
