/**
 * The partitions that may have jobs for the polls of one scope (spec 01 §4.1).
 *
 * Invariant: a round claims a partition before it sends its activation, so an announcement during that activation is not lost.
 */
import { JobSupply } from './job-supply.js';

/** What the response to an activation says about the jobs that are left. */
export interface ActivationOutcome {
  readonly hasJobs: boolean;
  readonly mayHaveMore: boolean;
  readonly skipsLastAttempts: boolean;
}

export class JobLocations {
  /** False until a round has queried all partitions for the jobs that are older than this object. */
  isComplete = false;
  /** By partition. */
  readonly #supplies = new Map<number, JobSupply>();

  /** @param query resolves to whether the partition has jobs, and calls `found` before that if it has */
  constructor(readonly query: (partitionId: number) => Promise<boolean>) {}

  announced(partitionId: number): void {
    this.#supplyOf(partitionId).announced();
  }

  found(partitionId: number): void {
    this.#supplyOf(partitionId).confirmed();
  }

  /** The partitions that a round could claim now. */
  candidates(takesLastAttempts: boolean): readonly number[] {
    const partitionIds: number[] = [];
    for (const [id, supply] of this.#supplies)
      if (supply.mayHaveJobs(takesLastAttempts)) partitionIds.push(id);
    return partitionIds;
  }

  /** Returns whether the partition may have jobs. If so, the caller has to send an activation, and to report its end. */
  claim(partitionId: number, takesLastAttempts: boolean): boolean {
    return this.#supplies.get(partitionId)?.claim(takesLastAttempts) ?? false;
  }

  activated(partitionId: number, { hasJobs, mayHaveMore, skipsLastAttempts }: ActivationOutcome): void {
    const supply = this.#supplyOf(partitionId);
    if (mayHaveMore) supply.activated('full');
    else supply.activated(hasJobs ? 'partial' : 'empty');
    // A partition announces skipped last attempts only after a batch with jobs. Otherwise each empty batch would cause the next one.
    if (skipsLastAttempts && !hasJobs) supply.skippedLastAttempts();
    // The other announcements are probably outdated too, and queries verify them all in one round trip.
    if (supply.state === 'CONTESTED') for (const other of this.#supplies.values()) other.verifyAnnouncement();
  }

  /** No further round goes to the partition until it has announced jobs or responded to a query. */
  unreachable(partitionId: number): void {
    this.#supplies.get(partitionId)?.activated('unreachable');
  }

  #supplyOf(partitionId: number): JobSupply {
    let supply = this.#supplies.get(partitionId);
    if (supply === undefined) {
      supply = new JobSupply(() => void this.query(partitionId));
      this.#supplies.set(partitionId, supply);
    }
    return supply;
  }
}
