/** Checks that no job activation violates a policy's pause, `maxActive` or rate limit (spec 38 §1). */
import type { AnyRecord, JobPolicyValue, JobValue, Key, RecordOf } from '@grevy/protocol';
import { freesSlot } from '../../job-slots.js';
import { type Oracle, Violation } from '../oracle.js';
import type { Product } from '../product.js';

export function governs(policy: JobPolicyValue, job: JobValue): boolean {
  return (
    policy.tenantId === job.tenantId &&
    policy.jobType === job.type &&
    ['', job.bpmnProcessId].includes(policy.bpmnProcessId) &&
    ['', job.elementId].includes(policy.elementId)
  );
}

/** The current job policies, rebuilt from their events. */
export class LoggedPolicies {
  readonly #byScope = new Map<string, JobPolicyValue>();

  read({ intent, value }: RecordOf<'JOB_POLICY'>): void {
    const scope = JSON.stringify([value.tenantId, value.jobType, value.bpmnProcessId, value.elementId]);
    if (intent === 'DELETED') this.#byScope.delete(scope);
    else this.#byScope.set(scope, value);
  }

  restricting(job: JobValue): readonly JobPolicyValue[] {
    return [...this.#byScope.values()].filter(
      (each) => governs(each, job) && (each.paused || each.maxActive + each.rateActivations > 0),
    );
  }
}

export function jobPoliciesOracle(product: Product): Oracle {
  return { inspect: () => checkJobPolicies(product.records) };
}

export function checkJobPolicies(records: readonly AnyRecord[]): void {
  const check = new LimitCheck();
  for (const record of records) {
    if (record.recordType !== 'EVENT') continue;
    if (record.valueType === 'JOB_POLICY') check.policies.read(record);
    else if (record.valueType === 'JOB') check.readJob(record);
    else if (record.valueType === 'JOB_BATCH') check.readBatch(record);
  }
}

class LimitCheck {
  readonly policies = new LoggedPolicies();
  readonly #active = new Map<Key, JobValue>();
  /** The times of the activations under each policy since that policy was last changed. */
  readonly #activationsMs = new Map<JobPolicyValue, readonly number[]>();

  readJob({ key, intent, value }: RecordOf<'JOB'>): void {
    if (freesSlot(intent)) this.#active.delete(key);
    else if (this.#active.has(key)) this.#active.set(key, value);
  }

  readBatch({ value, timestamp, position }: RecordOf<'JOB_BATCH'>): void {
    for (const [index, key] of value.jobKeys.entries()) {
      const job = value.jobs[index];
      if (job === undefined) continue;
      this.#active.set(key, job);
      for (const policy of this.policies.restricting(job)) {
        const field = this.#brokenField(policy, timestamp);
        if (field !== undefined)
          throw new Violation(`jobs: an activation respects ${field}`, `the record at ${position}`);
      }
    }
  }

  #brokenField(policy: JobPolicyValue, nowMs: number): string | undefined {
    const recent = (this.#activationsMs.get(policy) ?? []).filter(
      (each) => each <= nowMs && each > nowMs - policy.ratePeriodMs,
    );
    this.#activationsMs.set(policy, [...recent, nowMs]);
    if (policy.paused) return 'a pause';
    if (recent.length >= (policy.rateActivations || Infinity)) return 'a rate';
    const active = [...this.#active.values()].filter((job) => governs(policy, job));
    return active.length > (policy.maxActive || Infinity) ? 'maxActive' : undefined;
  }
}
