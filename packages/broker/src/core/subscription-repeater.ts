/**
 * Resends message subscription commands that another partition has not answered (spec 12 §12.6). This is needed only if a command
 * bypassed the reliable outbox (ADR 106), or if its processing has failed.
 * Send times are not stored, so a command counts as sent when a periodic check first finds it unanswered. To keep that estimate
 * close, checks run about three times per resend interval.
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

/**
 * One pass over all unanswered subscription commands. Each periodic check handles a limited number of commands, so a pass may
 * take several checks.
 */
interface Pass {
  readonly begunAt: Moment;
  readonly pending: ReturnType<typeof pendingSubscriptions>;
  /**
   * The time at which each unanswered command was sent, by the command's ID. It covers the commands that this pass has visited so
   * far.
   */
  readonly sentAt: Map<string, Moment>;
  readonly repeats: boolean;
}

export class SubscriptionRepeater {
  readonly #checkPeriod: Period;
  readonly #repeats: Period;
  /** The send time of each command that the last pass has seen, by the command's ID. */
  #sentAt: ReadonlyMap<string, Moment> = new Map();
  /**
   * Tells whether another partition has caught up with the last pass over the subscriptions. It has if it has processed all
   * commands sent until then, and this partition has processed its responses.
   */
  #barrier: DeliveryBarrier;
  #pass: Pass | undefined;
  /** Whether new unanswered commands may have appeared since the last check. */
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

  /** Returns the milliseconds until the next check; infinite while no command is unanswered and the state does not change. */
  restMs(at: Moment): number {
    if (this.#pass !== undefined) return 0;
    return this.#hasChanged || this.#sentAt.size > 0 ? this.#checkPeriod.restMs(at) : Infinity;
  }

  /** Notes that a command was processed, which may have created an unanswered subscription. */
  stateChanged(): void {
    this.#hasChanged = true;
  }

  /** If a check is due, checks the next few unanswered subscription commands. */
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

  /** Checks the next few unanswered commands of a pass, and returns whether there are more. */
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

/**
 * Returns an ID for the command that a subscription has sent and that is still unanswered. The subscription's key alone is not
 * enough, because between two checks the subscription may get its response and send another command.
 */
function idOf({ subscriptionKey, command: { intent, value } }: PendingSubscription): string {
  return `${subscriptionKey} ${intent} ${'messageKey' in value ? value.messageKey : ''}`;
}
