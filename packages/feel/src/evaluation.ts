/** The state of one evaluation: the caller's runtime, the warnings, and the budget that bounds the work. */
import { STEPS } from './costs.js';
import { EFFECTS } from './effects.js';
import { LimitExceeded } from './failures.js';
import { DEFAULT_MAX_STEPS, MAX_CALL_DEPTH } from './limits.js';
import { type Budget, spend } from './meter.js';
import { ReuseStore } from './reuse-store.js';
import { WarningCollector, type Warning, type WarningType } from './warnings.js';

/** What an expression needs besides variables; the package itself has no clock and no randomness. */
export interface EvaluationEnvironment {
  /** The current instant in milliseconds since 1970-01-01T00:00:00Z. */
  readonly nowMs: number;
  /** Time zone of `now()` and `today()`: a region id or an offset. */
  readonly zone: string;
  /** Returns a random number in [0, 1). */
  random(): number;
  readonly budget?: Budget;
}

export class EvaluationState {
  readonly warnings = new WarningCollector();
  readonly budget: Budget;
  #assertion: string | undefined;
  #reused: ReuseStore | undefined;
  /** The call depth at the start of this evaluation. */
  readonly #outerCallDepth: number;

  constructor(readonly runtime: EvaluationEnvironment) {
    this.budget = runtime.budget ?? { steps: DEFAULT_MAX_STEPS };
    this.#outerCallDepth = this.budget.callDepth ?? 0;
  }

  warn(type: WarningType, message: string): void {
    spend(STEPS.warning);
    this.spendOnText(message.length);
    this.warnings.add(type, message);
  }

  /** Reports the warnings of a reused result again. */
  repeatWarnings(warnings: readonly Warning[]): void {
    if (!this.warnings.isFull) for (const { type, message } of warnings) this.warn(type, message);
  }

  get reused(): ReuseStore {
    return (this.#reused ??= new ReuseStore());
  }

  random(): number {
    EFFECTS.unrepeatable++;
    return this.runtime.random();
  }

  /** Charges the steps for processing a text of this length. */
  spendOnText(length: number): void {
    spend(length * STEPS.copiedCharacter);
  }

  /** Charges the budget's surcharge, if it has one, plus one step per character. */
  spendSurcharge(characters = 0): void {
    const { surcharge } = this.budget;
    if (surcharge !== undefined) this.spend(surcharge + characters);
  }

  /** Makes the whole expression fail, regardless of its value. Only the first failed assertion is reported. */
  failAssertion(message: string): void {
    this.#assertion ??= message;
  }

  get failedAssertion(): string | undefined {
    return this.#assertion;
  }

  /** Charges steps to the budget, and throws if the budget is exhausted. */
  spend(steps: number): void {
    spend(steps);
  }

  enterCall(): void {
    this.spend(1);
    const callDepth = (this.budget.callDepth ?? 0) + 1;
    this.budget.callDepth = callDepth;
    if (callDepth > MAX_CALL_DEPTH) {
      throw new LimitExceeded(`Functions invoke each other more than ${MAX_CALL_DEPTH} levels deep`);
    }
  }

  leaveCall(): void {
    this.budget.callDepth = (this.budget.callDepth ?? 0) - 1;
  }

  /** Restores the call depth after this evaluation has been aborted by a failure. */
  leaveAllCalls(): void {
    this.budget.callDepth = this.#outerCallDepth;
  }
}
