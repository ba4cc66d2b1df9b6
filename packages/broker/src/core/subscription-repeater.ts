/**
 * Repeats the commands of message subscriptions that the partition on the other side has not answered (spec 12 §12.6).
 *
 * When a command was sent is known in memory only, and not exactly: it counts as sent when it is first seen unanswered. So
 * it is checked often, and repeated in every third check or so. What is unanswered at a start counts as sent then.
 *
 * The outbox loses nothing (ADR 106). This is for commands that were sent without it, or that their receiver has failed on.
 */
import {
  pendingSubscriptions,
  type DueCommand,
  type EngineState,
  type PendingSubscription,
} from '@grevy/engine';
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import {
  COMMANDS_PER_CHECK,
  PENDING_SUBSCRIPTION_CHECK_MS,
  PENDING_SUBSCRIPTION_CHECK_INTERVAL_MS,
  PENDING_SUBSCRIPTION_RESEND_MS,
  TIMER_SLACK_MS,
} from '../limits.js';
import type { CheckOutlet } from './check-outlet.js';
import type { DeliveryBarrier } from './command-exchange.js';
import { passedMs, type Moment } from './moment.js';
import { Period } from './period.js';

/** One pass over everything that is unanswered, in as many checks as the limit makes of it. */
interface Pass {
  readonly begunAt: Moment;
  readonly pending: ReturnType<typeof pendingSubscriptions>;
  /** When each command was sent, of those that the pass has seen. */
  readonly sentAt: Map<string, Moment>;
  readonly repeats: boolean;
}

export class SubscriptionRepeater {
  readonly #checkPeriod: Period;
  readonly #repeats: Period;
  /** By command, of those that the last pass has seen. */
  #sentAt: ReadonlyMap<string, Moment> = new Map();
  /** Behind the commands that the last pass has seen. */
  #barrier: DeliveryBarrier;
  #pass: Pass | undefined;
  /** Whether something may be unanswered that was answered, or not there, in the last check. */
  #hasChanged = false;

  constructor(
    private readonly state: EngineState,
    private readonly outlet: CheckOutlet,
    at: Moment,
  ) {
    this.#barrier = outlet.barrier();
    this.#checkPeriod = new Period(PENDING_SUBSCRIPTION_CHECK_INTERVAL_MS, at);
    this.#repeats = new Period(PENDING_SUBSCRIPTION_CHECK_MS - TIMER_SLACK_MS, at);
    this.#pass = this.#begin(at, false);
  }

  /** Milliseconds until there is something to check; infinite while nothing is unanswered and nothing happens. */
  restMs(at: Moment): number {
    if (this.#pass !== undefined) return 0;
    return this.#hasChanged || this.#sentAt.size > 0 ? this.#checkPeriod.restMs(at) : Infinity;
  }

  /** A command was processed. */
  stateChanged(): void {
    this.#hasChanged = true;
  }

  /** Checks a limited number of subscriptions, if it is time to. */
  check(at: Moment): void {
    if (this.#pass === undefined && this.#checkPeriod.isOver(at)) {
      this.#hasChanged = false;
      this.#pass = this.#begin(at, this.#repeats.isOver(at));
    }
    if (this.#pass === undefined || this.#checkSome(this.#pass, at)) return;
    this.#sentAt = this.#pass.sentAt;
    this.#barrier = this.outlet.barrier();
    this.#pass = undefined;
  }

  #begin(begunAt: Moment, repeats: boolean): Pass {
    return { begunAt, pending: pendingSubscriptions(this.state), sentAt: new Map(), repeats };
  }

  /** Returns whether there is more to check. */
  #checkSome({ begunAt, pending, sentAt, repeats }: Pass, at: Moment): boolean {
    const own: DueCommand[] = [];
    let more = true;
    for (let checked = 0; checked < COMMANDS_PER_CHECK; checked += 1) {
      const next = pending.next();
      if (next.done === true) {
        more = false;
        break;
      }
      const id = idOf(next.value);
      const { partitionId, command } = next.value;
      const lastSentAt = this.#sentAt.get(id);
      const isDue =
        repeats &&
        lastSentAt !== undefined &&
        passedMs(lastSentAt, at) >= PENDING_SUBSCRIPTION_RESEND_MS - TIMER_SLACK_MS &&
        this.#barrier(partitionId);
      sentAt.set(id, isDue ? at : (lastSentAt ?? begunAt));
      if (!isDue) continue;
      if (partitionId === this.state.partitionId) own.push(command);
      else this.outlet.send({ partitionId, ...command, authorizedTenants: [DEFAULT_TENANT_ID] });
    }
    if (own.length > 0) this.outlet.write(own);
    return more;
  }
}

/** A subscription may have been answered since the last check, and wait for the answer to something else. */
function idOf({ subscriptionKey, command: { intent, value } }: PendingSubscription): string {
  return `${subscriptionKey} ${intent} ${'messageKey' in value ? value.messageKey : ''}`;
}
