/**
 * The jobs that a poll can get, in the order in which it gets them: higher priorities first, and within one priority the lower
 * keys (spec 36 §3, §4; ADR 4). Ordinary jobs are kept in a simple index. Only jobs with a priority, a lease, a counted timeout
 * or a job queue need the more expensive ranked index.
 */
import { activatableGroup, type Job } from './job.js';
import { isRanked, RankedJobs } from './ranked-jobs.js';
import { GroupIndex } from './table/group-index.js';

type Keys = Generator<number, void, undefined>;

function isActivatable({ state }: Job): boolean {
  return state === 'ACTIVATABLE';
}

/** The next job of one of the sorted job sequences that a poll merges, with the rest of that sequence. */
interface Head {
  readonly key: number;
  readonly priority: number;
  readonly rest: Keys;
}

export class ActivatableJobs {
  readonly plain = new GroupIndex<Job, string>((job) =>
    isActivatable(job) && !isRanked(job) ? activatableGroup(job.value.type, job.value.tenantId) : undefined,
  );
  readonly ranked: RankedJobs;
  readonly #jobOf: (key: number) => Job;

  constructor(jobOf: (key: number) => Job, queueChanged: (queueId: string) => void) {
    this.#jobOf = jobOf;
    this.ranked = new RankedJobs(queueChanged);
  }

  /**
   * Returns the first job of each subgroup of `group` in the ranked index. That index holds the jobs that need special handling,
   * such as jobs with a priority or a lease.
   */
  headsOf(group: string): readonly Job[] {
    return this.ranked.headsOf(group).map(this.#jobOf);
  }

  /**
   * Yields the keys of the jobs that a poll can get, at a constant cost per key. No job may change during the iteration.
   * @param withLease whether jobs that have been leased are included
   * @param admits decides whether the poll may get a job. If not, all jobs in the same subgroup of the ranked index are skipped.
   */
  keysFor(
    type: string,
    tenantIds: readonly string[],
    withLease: boolean,
    admits?: (job: Job) => boolean,
  ): Keys {
    const sequences: Keys[] = [];
    for (const tenantId of distinct(tenantIds)) {
      const group = activatableGroup(type, tenantId);
      sequences.push(this.plain.keysOf(group));
      for (const head of this.headsOf(group)) {
        if ((withLease || head.value.leaseToken === '') && admits?.(head) !== false)
          sequences.push(this.ranked.subgroupOf(head));
      }
    }
    const [first] = sequences;
    return first !== undefined && sequences.length === 1 && admits === undefined
      ? first
      : this.#merged(sequences, admits);
  }

  /**
   * Counts the activatable jobs that have a lease token, up to `limit`. Only a poll that asks for leases can activate these jobs.
   */
  countLeased(type: string, tenantIds: readonly string[], limit: number): number {
    let count = 0;
    for (const tenantId of distinct(tenantIds)) {
      for (const head of this.headsOf(activatableGroup(type, tenantId))) {
        if (head.value.leaseToken === '') continue;
        const keys = this.ranked.subgroupOf(head);
        while (count < limit && keys.next().done !== true) count += 1;
      }
    }
    return count;
  }

  *#merged(sequences: readonly Keys[], admits?: (job: Job) => boolean): Keys {
    const heads = sequences.flatMap((keys) => this.#headOf(keys));
    while (heads.length > 0) {
      const next = heads.reduce((best, head) => (comesBefore(head, best) ? head : best));
      heads.splice(heads.indexOf(next), 1);
      if (admits?.(this.#jobOf(next.key)) === false) continue;
      yield next.key;
      heads.push(...this.#headOf(next.rest));
    }
  }

  #headOf(rest: Keys): Head[] {
    const next = rest.next();
    return next.done === true
      ? []
      : [{ key: next.value, priority: this.#jobOf(next.value).value.priority, rest }];
  }
}

/** Removes duplicates, because a request may name a tenant twice. */
function distinct(tenantIds: readonly string[]): Iterable<string> {
  return tenantIds.length > 1 ? new Set(tenantIds) : tenantIds;
}

function comesBefore(one: Head, other: Head): boolean {
  return one.priority === other.priority ? one.key < other.key : one.priority > other.priority;
}
