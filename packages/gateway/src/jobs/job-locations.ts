/**
 * The partitions that may have jobs for the polls of one scope (spec 01 §4.1).
 *
 * Invariant: a round claims a partition before it sends its activation, so an announcement during that activation is not lost.
 */

/** What the response to an activation says about the jobs that are left. */
export interface ActivationOutcome {
  readonly hasJobs: boolean;
  readonly mayHaveMore: boolean;
  readonly skipsLastAttempts: boolean;
}

export class JobLocations {
  /** False until a round has queried all partitions for the jobs that are older than this object. */
  isComplete = false;
  /** One round goes to each of these. An announcement may be about another tenant's job, or a job that is already taken. */
  readonly #unclaimed = new Map<number, 'announced' | 'queried'>();
  /** These have filled their last activation, so any number of rounds go to them at the same time. */
  readonly #backlogged = new Set<number>();
  readonly #withLastAttempts = new Set<number>();
  /** The last activation at these was in vain, so a query verifies their announcements. */
  readonly #contested = new Set<number>();

  /** @param query resolves to whether the partition has jobs, and calls `found` before that if it has */
  constructor(readonly query: (partitionId: number) => Promise<boolean>) {}

  announced(partitionId: number): void {
    if (this.#unclaimed.has(partitionId)) return;
    if (this.#contested.has(partitionId)) void this.query(partitionId);
    else this.#unclaimed.set(partitionId, 'announced');
  }

  found(partitionId: number): void {
    this.#unclaimed.set(partitionId, 'queried');
  }

  /** The partitions that a round could claim now. */
  candidates(takesLastAttempts: boolean): readonly number[] {
    return [
      ...this.#unclaimed.keys(),
      ...this.#backlogged,
      ...(takesLastAttempts ? this.#withLastAttempts : []),
    ];
  }

  /** Returns whether the partition may have jobs. If so, the caller has to send an activation, and to report its end. */
  claim(partitionId: number, takesLastAttempts: boolean): boolean {
    const hasLastAttempts = takesLastAttempts && this.#withLastAttempts.delete(partitionId);
    return this.#unclaimed.delete(partitionId) || hasLastAttempts || this.#backlogged.has(partitionId);
  }

  activated(partitionId: number, { hasJobs, mayHaveMore, skipsLastAttempts }: ActivationOutcome): void {
    const wasBacklogged = this.#backlogged.delete(partitionId);
    if (mayHaveMore) this.#backlogged.add(partitionId);
    if (hasJobs) return void this.#contested.delete(partitionId);
    // A partition announces the last attempts that it has skipped, but not after an empty batch, which would never end.
    if (skipsLastAttempts) this.#withLastAttempts.add(partitionId);
    if (wasBacklogged) return;
    this.#contested.add(partitionId);
    // The other announcements are probably outdated too, and queries verify them all in one round trip.
    for (const [id, source] of this.#unclaimed) {
      if (source === 'queried') continue;
      this.#unclaimed.delete(id);
      void this.query(id);
    }
  }

  /** No further round goes to the partition until it has announced jobs or responded to a query. */
  unreachable(partitionId: number): void {
    this.#backlogged.delete(partitionId);
  }
}
