/**
 * Stores the job policies, of which every partition has a copy. It also stores this partition's own job queues, and its permits
 * to activate jobs under a policy (spec 38 §1).
 */
import {
  governingJobPolicies,
  isKey,
  narrowestPolicyFirst,
  NO_KEY,
  permitBalance,
  permitLedger,
  VALUE_TYPES,
  type JobPolicyScope,
  type JobPolicyValue,
  type JobValue,
  type Key,
  type PermitBalance,
  type PermitLedger,
} from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { activatableGroup } from './job.js';
import { RecentActivations } from './recent-activations.js';
import { RecentPolls } from './recent-polls.js';
import { GroupIndex } from './table/group-index.js';
import type { SingleRow } from './table/single-row.js';
import type { StringTable } from './table/string-table.js';
import type { TableSet } from './table/table-set.js';
import type { Table } from './table/table.js';

export const jobQueue = object((field) => ({
  tenantId: field.identifier(),
  jobType: field.identifier(),
  /**
   * Whether a policy pauses or limits the jobs of this type. If that ends, the flag becomes false, but the queue stays until
   * polls have emptied it.
   */
  isRestricted: field.boolean(true),
  /**
   * The queue is filled with the existing jobs in steps. `lastDeadline` and `lastJobKey` are the cursor of that scan, taken from
   * the last JOB_QUEUE FILLED event.
   */
  lastDeadline: field.long(-1),
  lastJobKey: field.key(NO_KEY),
  isFilled: field.boolean(false),
}));
export type JobQueue = Infer<typeof jobQueue>;

const permitAccount = object((field) => ({
  /**
   * This partition's share of the permits that a job policy's limit allows. The fields `activeJobs` and `demand` hold the values
   * that the partition last reported to the coordinating partition.
   */
  balance: field.object(permitBalance),
  owesReport: field.boolean(),
}));

const lastChange = object((field) => ({ key: field.key() }));

const NO_POLICIES: readonly JobPolicyValue[] = [];

export function hasLimit({ maxActive, rateActivations }: JobPolicyValue): boolean {
  return maxActive > 0 || rateActivations > 0;
}

export function restrictsActivation(policy: JobPolicyValue): boolean {
  return policy.paused || hasLimit(policy);
}

export function emptyPolicy({ tenantId, jobType, bpmnProcessId, elementId }: JobPolicyScope): JobPolicyValue {
  return VALUE_TYPES.JOB_POLICY.value.create({ tenantId, jobType, bpmnProcessId, elementId });
}

export function isEmptyPolicy(policy: JobPolicyValue): boolean {
  return !restrictsActivation(policy) && policy.initialBackoffMs === 0 && policy.maxTimeouts === 0;
}

export function unusedPermits({ granted, settled }: PermitBalance): number {
  return granted - settled;
}

/** Merges two permit balances: returns `balance` with the higher value of each of `granted`, `settled` and `used`. */
export function withHigherTotals(balance: PermitBalance, other: PermitBalance): PermitBalance {
  return {
    ...balance,
    granted: Math.max(balance.granted, other.granted),
    settled: Math.max(balance.settled, other.settled),
    used: Math.max(balance.used, other.used),
  };
}

export function queueIdOf({ jobType, tenantId }: Pick<JobQueue, 'jobType' | 'tenantId'>): string {
  return activatableGroup(jobType, tenantId);
}

export function scopeOfJob({ tenantId, type, bpmnProcessId, elementId }: JobValue): JobPolicyScope {
  return { tenantId, jobType: type, bpmnProcessId, elementId };
}

function processIdOf({ tenantId, bpmnProcessId }: JobPolicyScope): string {
  return `${tenantId}\u0000${bpmnProcessId}`;
}

export class JobPolicies {
  readonly #byType = new GroupIndex<JobPolicyValue, string>(queueIdOf);
  readonly #byTenant = new GroupIndex<JobPolicyValue, string>(({ tenantId }) => tenantId);
  readonly #byProcess = new GroupIndex<JobPolicyValue, string>(processIdOf);
  readonly #byLimitKey = new GroupIndex<JobPolicyValue, number>((policy) =>
    hasLimit(policy) ? policy.limitKey : undefined,
  );
  /** The policies, by the key of their last change. */
  readonly table: Table<JobPolicyValue>;
  /** The job policies from the server's configuration, as they were last applied, by `jobPolicyId`. Only partition 1 has them. */
  readonly configured: StringTable<JobPolicyValue>;
  readonly #lastChange: SingleRow<Infer<typeof lastChange>>;
  /** The job queues, by the id that `queueIdOf` returns. */
  readonly queues: StringTable<JobQueue>;
  /**
   * The partition's own permit account for each job policy, by the policy's `limitKey`. Only the coordinating partition also has
   * ledgers, which cover all partitions.
   */
  readonly accounts: Table<Infer<typeof permitAccount>>;
  readonly ledgers: Table<PermitLedger>;
  /** Not stored: the queues that the leader has to check. A new leader checks all. */
  readonly changedQueueIds = new Set<string>();
  readonly recentPolls = new RecentPolls();
  readonly recentActivations = new RecentActivations();

  constructor(tables: TableSet) {
    this.table = tables.table('job-policies', entityCodec(VALUE_TYPES.JOB_POLICY.value), [
      this.#byType,
      this.#byTenant,
      this.#byLimitKey,
      this.#byProcess,
    ]);
    this.configured = tables.stringTable(
      'job-policies-configured',
      entityCodec(VALUE_TYPES.JOB_POLICY.value),
    );
    this.#lastChange = tables.singleRow('job-policies-last-change', entityCodec(lastChange), { key: NO_KEY });
    this.queues = tables.stringTable('job-queues', entityCodec(jobQueue));
    this.accounts = tables.table('job-permit-accounts', entityCodec(permitAccount));
    this.ledgers = tables.table('job-permit-ledgers', entityCodec(permitLedger));
  }

  get isInUse(): boolean {
    return this.table.size > 0 || this.queues.size > 0;
  }

  *all(): Generator<{ readonly key: Key; readonly value: JobPolicyValue }> {
    for (const [key, value] of this.table.entries()) if (isKey(key)) yield { key, value };
  }

  find(scope: JobPolicyScope): JobPolicyValue | undefined {
    return this.table.find(this.#keyOf(scope));
  }

  withLimitKey(limitKey: Key): JobPolicyValue | undefined {
    return this.table.find(this.#byLimitKey.first(limitKey));
  }

  /** Returns the policies of a job type, narrowest first. */
  ofType(queueId: string): readonly JobPolicyValue[] {
    return Array.from(this.#byType.keysOf(queueId), (key) => this.table.getOrThrow(key)).sort(
      narrowestPolicyFirst,
    );
  }

  countOfProcess(scope: JobPolicyScope): number {
    return [...this.#byProcess.keysOf(processIdOf(scope))].length;
  }

  countOfTenant(tenantId: string): number {
    return [...this.#byTenant.keysOf(tenantId)].length;
  }

  /** Returns the policies that apply to a job, narrowest first. */
  governing(job: JobValue): readonly JobPolicyValue[] {
    if (this.table.size === 0) return NO_POLICIES;
    return governingJobPolicies(this.ofType(activatableGroup(job.type, job.tenantId)), scopeOfJob(job));
  }

  queueOf({ type, tenantId }: JobValue): JobQueue | undefined {
    return this.queues.size === 0 ? undefined : this.queues.get(activatableGroup(type, tenantId));
  }

  /** Whether a change has already been applied. One partition makes all changes, so their keys ascend. */
  hasApplied(changeKey: Key): boolean {
    return changeKey <= this.#lastChange.value.key;
  }

  /** Deletes and returns the policy with this scope. */
  delete(changeKey: Key, scope: JobPolicyScope): JobPolicyValue | undefined {
    // The stored key of the last change must never decrease. Changes can arrive out of order, because a newly added partition
    // receives copies of old policies in between newer changes.
    if (!this.hasApplied(changeKey)) this.#lastChange.put({ key: changeKey });
    const key = this.#keyOf(scope);
    return key === undefined ? undefined : this.table.delete(key);
  }

  #keyOf(scope: JobPolicyScope): number | undefined {
    return [...this.#byType.keysOf(queueIdOf(scope))].find((key) => {
      const { bpmnProcessId, elementId } = this.table.getOrThrow(key);
      return bpmnProcessId === scope.bpmnProcessId && elementId === scope.elementId;
    });
  }
}
