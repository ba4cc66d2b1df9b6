/**
 * Rate-limits the audit entries of refused changes and sign-ins, and counts the omitted entries (ADR 127).
 * Invariant: for up to `MAX_REFUSED_CALLERS` callers, each caller's first refusal in a period gets an entry, even if other
 * callers have used up the total budget.
 */
import type { AuditEntryValue, Runtime, Sender, Timer } from '@grevy/protocol';
import {
  MAX_REFUSED_CALLERS,
  OMITTED_REFUSALS_DELAY_MS,
  REFUSAL_PERIOD_MS,
  REFUSALS_IN_TOTAL,
  REFUSALS_OF_ONE_CHANGE,
  REFUSALS_PER_CALLER,
} from '../limits.js';

interface Spent {
  count: number;
  readonly byChange: Map<string, number>;
}

export interface OmittedRefusals {
  /** The caller whose entries were omitted. Undefined for anonymous callers, and for callers beyond `MAX_REFUSED_CALLERS`. */
  readonly sender: Sender | undefined;
  count: number;
}

export interface BudgetTimes {
  readonly periodMs: number;
  readonly omittedDelayMs: number;
}

export class RefusalBudget {
  #periodBeganMs = -Infinity;
  #total = 0;
  readonly #spent = new Map<string, Spent>();
  readonly #omitted = new Map<string, OmittedRefusals>();
  #timer: Timer | undefined;

  constructor(
    private readonly runtime: Runtime,
    private readonly onOmitted: (omitted: readonly OmittedRefusals[]) => void,
    private readonly times: BudgetTimes = {
      periodMs: REFUSAL_PERIOD_MS,
      omittedDelayMs: OMITTED_REFUSALS_DELAY_MS,
    },
  ) {}

  admits(sender: Sender | undefined, entry: AuditEntryValue): boolean {
    const isAdmitted = this.#spend(nameOf(sender), entry);
    if (!isAdmitted) this.#omit(sender);
    return isAdmitted;
  }

  /** Returns and resets, for each caller, the number of refusals that got no audit entry because of the rate limit. */
  takeOmitted(): readonly OmittedRefusals[] {
    this.#timer?.cancel();
    this.#timer = undefined;
    const omitted = [...this.#omitted.values()];
    this.#omitted.clear();
    return omitted;
  }

  #spend(
    caller: string,
    { entityType, operationType, entityKey, relatedEntityKey }: AuditEntryValue,
  ): boolean {
    const nowMs = this.runtime.monotonicMs();
    if (nowMs - this.#periodBeganMs >= this.times.periodMs) {
      this.#periodBeganMs = nowMs;
      this.#total = 0;
      this.#spent.clear();
    }
    const known = this.#spent.get(caller);
    if (known === undefined ? this.#spent.size >= MAX_REFUSED_CALLERS : this.#total >= REFUSALS_IN_TOTAL)
      return false;
    const spent = known ?? { count: 0, byChange: new Map<string, number>() };
    const change = JSON.stringify([entityType, operationType, entityKey, relatedEntityKey]);
    const repeats = spent.byChange.get(change) ?? 0;
    if (spent.count >= REFUSALS_PER_CALLER || repeats >= REFUSALS_OF_ONE_CHANGE) return false;
    spent.byChange.set(change, repeats + 1);
    spent.count += 1;
    this.#spent.set(caller, spent);
    this.#total += 1;
    return true;
  }

  #omit(caller: Sender | undefined): void {
    const hasRoom = this.#omitted.has(nameOf(caller)) || this.#omitted.size < MAX_REFUSED_CALLERS;
    const sender = hasRoom ? caller : undefined;
    const omitted = this.#omitted.get(nameOf(sender)) ?? { sender, count: 0 };
    omitted.count += 1;
    this.#omitted.set(nameOf(sender), omitted);
    this.#timer ??= this.runtime.after(this.times.omittedDelayMs, () => this.onOmitted(this.takeOmitted()));
  }
}

function nameOf(sender: Sender | undefined): string {
  return sender === undefined ? '' : `${sender.kind} ${sender.name}`;
}
