/** The subscriptions of the long polls that wait at the gateways. The subscriptions take turns in being offered jobs (ADR 28). */
import type { JobStreamSpec, PushedJob } from '@grevy/protocol';
import { JOB_OFFERS } from './limits.js';

export interface PollSubscription extends JobStreamSpec {
  /** Offers a job to the gateway. Resolves to whether the gateway has answered with a command that activates jobs. */
  push(job: PushedJob): Promise<boolean>;
}

interface Standing {
  /** The offers in a row that the gateway has declined, or has answered too late. */
  misses: number;
  restsUntilMs: number;
}

export class PollSubscriptions {
  /** The subscriptions of each job type, ordered so that the most recent receiver of an offer comes last. */
  readonly #byType = new Map<string, Map<PollSubscription, Standing>>();

  add(subscription: PollSubscription): void {
    const ofType = this.#byType.get(subscription.jobType) ?? new Map<PollSubscription, Standing>();
    this.#byType.set(subscription.jobType, ofType.set(subscription, { misses: 0, restsUntilMs: -Infinity }));
  }

  remove(subscription: PollSubscription): void {
    const ofType = this.#byType.get(subscription.jobType);
    ofType?.delete(subscription);
    if (ofType?.size === 0) this.#byType.delete(subscription.jobType);
  }

  /** The subscriptions that may be offered a job of the tenant now, in the order of their turns. */
  *inTurn(jobType: string, tenantId: string, monotonicMs: number): Generator<PollSubscription> {
    for (const [subscription, { restsUntilMs }] of this.#byType.get(jobType) ?? [])
      if (restsUntilMs <= monotonicMs && subscription.tenantIds.includes(tenantId)) yield subscription;
  }

  offered(subscription: PollSubscription): void {
    const ofType = this.#byType.get(subscription.jobType);
    const standing = ofType?.get(subscription);
    if (standing !== undefined && ofType?.delete(subscription) === true) ofType.set(subscription, standing);
  }

  /**
   * Notes that a gateway has not answered a job offer in time. Its subscription gets no further offer until it has answered, so
   * that a hanging gateway does not delay every append to the log.
   */
  overdue(subscription: PollSubscription): void {
    const standing = this.#byType.get(subscription.jobType)?.get(subscription);
    if (standing !== undefined) standing.restsUntilMs = Infinity;
  }

  /**
   * Records whether a gateway has used a job offer. After several unused offers in a row, the subscription gets no offers for a
   * while, because waiting for each answer delays the append to the log.
   */
  answered(subscription: PollSubscription, isUsed: boolean, monotonicMs: number): void {
    const standing = this.#byType.get(subscription.jobType)?.get(subscription);
    if (standing === undefined) return;
    standing.misses = isUsed ? 0 : standing.misses + 1;
    standing.restsUntilMs =
      monotonicMs + (standing.misses < JOB_OFFERS.missesBeforeRest ? 0 : JOB_OFFERS.restMs);
  }
}
