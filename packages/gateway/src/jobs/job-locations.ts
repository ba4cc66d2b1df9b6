/**
 * Tracks which partitions may have jobs, for one group of polls that all ask for the same jobs (spec 01 §4.1).
 * Invariant: a partition's "jobs available" notification is cleared before the activation is sent, so a new notification that
 * arrives during the activation is not lost.
 */
import { getOrCreate } from '@grevy/protocol';
import { JobSupply } from './job-supply.js';

/** What the response to an activation says about the jobs that are left. */
export interface ActivationOutcome {
  readonly hasJobs: boolean;
  readonly mayHaveMore: boolean;
  readonly skipsLastAttempts: boolean;
}

export class JobLocations {
  /**
   * Whether all partitions have been asked for jobs at least once. Until then, jobs that were created before this tracker are
   * unknown to it.
   */
  isComplete = false;
  /** The job supply of each partition, by partition id. */
  readonly #supplies = new Map<number, JobSupply>();

  /**
   * Creates the tracker of which partitions have jobs.
   * @param query asks a partition whether it has jobs. If it has, the function must call `found` and then resolve to true.
   */
  constructor(readonly query: (partitionId: number) => Promise<boolean>) {}

  announced(partitionId: number): void {
    this.#supplyOf(partitionId).announced();
  }

  found(partitionId: number): void {
    this.#supplyOf(partitionId).confirmed();
  }

  /** Returns the IDs of the partitions that may currently have jobs to activate. */
  candidates(takesLastAttempts: boolean): readonly number[] {
    const partitionIds: number[] = [];
    for (const [id, supply] of this.#supplies)
      if (supply.mayHaveJobs(takesLastAttempts)) partitionIds.push(id);
    return partitionIds;
  }

  /**
   * Returns whether a partition may have jobs, and claims those jobs for the caller. If it returns true, the caller must send a
   * job activation to the partition, and report the outcome to `activated`.
   */
  claim(partitionId: number, takesLastAttempts: boolean): boolean {
    return this.#supplies.get(partitionId)?.claim(takesLastAttempts) ?? false;
  }

  activated(partitionId: number, { hasJobs, mayHaveMore, skipsLastAttempts }: ActivationOutcome): void {
    const supply = this.#supplyOf(partitionId);
    if (mayHaveMore) supply.activated('full');
    else supply.activated(hasJobs ? 'partial' : 'empty');
    // The activation has skipped jobs that are on their last attempt, so the gateway must remember that these jobs exist. The
    // partition will not notify the gateway of them again, because each notification would cause another activation that returns
    // nothing.
    if (skipsLastAttempts && !hasJobs) supply.skippedLastAttempts();
    // This partition no longer had the jobs that it announced. The announcements of the other partitions are probably outdated
    // too, so all are verified in one round trip.
    if (supply.state === 'CONTESTED') for (const other of this.#supplies.values()) other.verifyAnnouncement();
  }

  /**
   * Marks a partition as unreachable. Job activation then skips it until it announces new jobs, or until a query finds jobs
   * there.
   */
  unreachable(partitionId: number): void {
    this.#supplies.get(partitionId)?.activated('unreachable');
  }

  #supplyOf(partitionId: number): JobSupply {
    return getOrCreate(this.#supplies, partitionId, () => new JobSupply(() => void this.query(partitionId)));
  }
}
