/** Checks that polls get jobs in priority order, and that leases fence off earlier workers (spec 36 §3, §4). */
import type { AnyRecord, JobValue, Key, RecordOf } from '@grevy/protocol';
import { type Oracle, Violation } from '../oracle.js';
import type { Product } from '../product.js';
import { governs, LoggedPolicies } from './job-policies.js';

export function jobActivationsOracle(product: Product): Oracle {
  return {
    inspect() {
      for (const id of product.partitionIds)
        checkJobActivations(product.records.filter(({ partitionId }) => partitionId === id));
    },
  };
}

/** Checks the job activations in the records of one partition. */
export function checkJobActivations(records: readonly AnyRecord[]): void {
  const check = new ActivationCheck();
  for (const record of records) check.read(record);
}

interface KeyedJob {
  readonly key: Key;
  readonly value: JobValue;
}

const REPORTS: Readonly<Record<string, string>> = {
  COMPLETED: 'COMPLETE',
  FAILED: 'FAIL',
  ERROR_THROWN: 'THROW_ERROR',
};

class ActivationCheck {
  /**
   * The jobs that are certainly activatable. A job that becomes activatable again after an incident or a failure is not tracked.
   */
  readonly #waiting = new Map<Key, JobValue>();
  readonly #tokens = new Map<Key, string>();
  readonly #usedTokens = new Set<string>();
  readonly #commands = new Map<number, RecordOf<'JOB'>>();
  /** The process instances that have ever been suspended, whose waiting jobs are ignored. */
  readonly #unjudged = new Set<Key>();
  readonly #policies = new LoggedPolicies();

  read(record: AnyRecord): void {
    if (record.recordType === 'COMMAND' && record.valueType === 'JOB')
      this.#commands.set(record.position, record);
    if (record.recordType !== 'EVENT') return;
    if (record.intent === 'SUSPENDED' && 'processInstanceKey' in record.value)
      this.#unjudged.add(record.value.processInstanceKey);
    if (record.valueType === 'JOB') this.#readJob(record);
    else if (record.valueType === 'JOB_BATCH') this.#readBatch(record);
    else if (record.valueType === 'JOB_POLICY') this.#policies.read(record);
    else if (record.valueType === 'INCIDENT') this.#waiting.delete(record.value.jobKey);
    else if (record.valueType === 'PURGE' || record.valueType === 'ERROR') this.#waiting.clear();
  }

  #readJob({ key, intent, value, sourceRecordPosition, position }: RecordOf<'JOB'>): void {
    const staysWaiting = this.#waiting.has(key) && (intent === 'MIGRATED' || intent.endsWith('UPDATED'));
    if (staysWaiting || ['CREATED', 'TIMED_OUT', 'YIELDED', 'RECURRED_AFTER_BACKOFF'].includes(intent))
      this.#waiting.set(key, value);
    else this.#waiting.delete(key);
    const command = this.#commands.get(sourceRecordPosition);
    const token = this.#tokens.get(key);
    if (token === undefined || command?.key !== key || command.intent !== REPORTS[intent]) return;
    const { leaseToken, ignoresLease, type } = command.value;
    if (leaseToken !== token && !ignoresLease && type === '')
      throw new Violation(
        'jobs: a report on a leased job has its current token',
        `the record at ${position}`,
      );
  }

  #readBatch({ value: batch, position }: RecordOf<'JOB_BATCH'>): void {
    for (const [index, value] of batch.jobs.entries()) {
      const key = batch.jobKeys[index];
      if (key === undefined) continue;
      this.#waiting.delete(key);
      const hasNewToken = value.leaseToken !== '' && !this.#usedTokens.has(value.leaseToken);
      if (batch.withLease ? !hasNewToken : this.#tokens.has(key))
        throw new Violation(
          'jobs: each activation of a leased job has a new token',
          `the record at ${position}`,
        );
      if (batch.withLease) this.#tokens.set(key, value.leaseToken);
      this.#usedTokens.add(value.leaseToken);
      const isPoll = batch.maxJobsToActivate > 0;
      if (isPoll && this.#isBehindOther({ key, value }, batch.withLease))
        throw new Violation(
          'jobs: a poll gets higher priorities first, and then older jobs',
          `the record at ${position}`,
        );
    }
  }

  /**
   * Whether another waiting job should have been activated first. Only jobs of the same process count, because the worker may
   * lack the permission for other processes.
   */
  #isBehindOther({ key, value }: KeyedJob, withLease: boolean): boolean {
    return [...this.#waiting].some(
      ([otherKey, other]) =>
        other.type === value.type &&
        other.tenantId === value.tenantId &&
        other.bpmnProcessId === value.bpmnProcessId &&
        !this.#unjudged.has(other.processInstanceKey) &&
        // A job policy may have held back the waiting job. So the waiting job counts as wrongly skipped only if all of its
        // policies also apply to the activated job.
        this.#policies.restricting(other).every((policy) => governs(policy, value)) &&
        (withLease || !this.#tokens.has(otherKey)) &&
        (other.priority === value.priority ? otherKey < key : other.priority > value.priority),
    );
  }
}
