/** The budget that all expressions and decisions of one command share (ADR 20). */
import { STEPS_PER_MS, type Budget } from '@grevy/feel';
import { DEFAULT_EXPRESSION_TIMEOUT_MS, type EngineLimits } from '../limits.js';

/** The number of `Processing.expressionSteps` that take about one millisecond. */
export const EXPRESSION_STEPS_PER_MS = STEPS_PER_MS;

export class ExpressionBudget implements Budget {
  steps = 0;
  callDepth = 0;
  readonly #timeoutMs: number;

  constructor(
    limits: EngineLimits,
    readonly onSpent: (steps: number) => void,
    readonly onProgress: Budget['onProgress'],
  ) {
    this.#timeoutMs = limits.expressionTimeoutMs ?? DEFAULT_EXPRESSION_TIMEOUT_MS;
    this.renew();
  }

  get hint(): string {
    return `camunda.expression.timeout is ${this.#timeoutMs} ms`;
  }

  get isSpent(): boolean {
    return this.steps < 0;
  }

  renew(): void {
    this.steps = this.#timeoutMs * EXPRESSION_STEPS_PER_MS;
  }

  /**
   * Runs `work` with only 1/`sharers` of the remaining evaluation steps, so that one model cannot use up the budget of the other
   * models.
   */
  withShare<Result>(sharers: number, work: () => Result): Result {
    const reserved = Math.floor(this.steps - this.steps / sharers);
    this.steps -= reserved;
    const result = work();
    this.steps = Math.max(this.steps, 0) + reserved;
    return result;
  }
}
