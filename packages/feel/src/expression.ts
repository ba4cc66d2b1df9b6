/** The compiled expressions that `compile` returns. Their `evaluate` methods turn internal exceptions into failure results. */
import { STEPS } from './costs.js';
import { EvaluationState } from './evaluation.js';
import { FatalFailure, LimitExceeded, UnexpectedFailure } from './failures.js';
import { exhaust, metered, spend } from './meter.js';
import type { FeelRuntime } from './runtime.js';
import { INPUT_VARIABLE, RootScope, VariableScope, type Lookup, type Scope } from './scope.js';
import { TemporalRangeError } from './temporal/temporal-range-error.js';
import { FeelError } from './values/error.js';
import type { FeelValue } from './values/value.js';
import type { Warning } from './warnings.js';
import type { Evaluator } from './compiler/evaluator.js';

export type Evaluation =
  | { readonly ok: true; readonly value: FeelValue; readonly warnings: readonly Warning[] }
  | { readonly ok: false; readonly failure: string; readonly warnings: readonly Warning[] };

/** A compiled expression. It is stateless, so it can be cached and shared. */
export class FeelExpression {
  constructor(
    readonly text: string,
    /**
     * The names of the variables that the expression may read, such as `a` for `a.b`. A name inside a filter, such as `price` in
     * `items[price > 5]`, is included although it may be a field of the items.
     */
    readonly freeNames: readonly string[],
    private readonly evaluator: Evaluator,
  ) {}

  evaluate(lookup: Lookup, runtime: FeelRuntime): Evaluation {
    const state = new EvaluationState(runtime);
    return run(this.text, this.evaluator, new RootScope(state, lookup, runtime.functions), state);
  }
}

/** Unary tests, compiled. */
export class FeelUnaryTests {
  constructor(
    readonly text: string,
    readonly freeNames: readonly string[],
    private readonly evaluator: Evaluator,
  ) {}

  /** Tests the input. The result's value is true, false, or null if the tests cannot be decided. */
  evaluate(lookup: Lookup, runtime: FeelRuntime, input: FeelValue): Evaluation {
    const state = new EvaluationState(runtime);
    const scope = new VariableScope(new RootScope(state, lookup, runtime.functions), INPUT_VARIABLE, input);
    return run(this.text, this.evaluator, scope, state);
  }
}

function run(text: string, evaluator: Evaluator, scope: Scope, state: EvaluationState): Evaluation {
  return metered(state.budget, () => outcomeOf(text, evaluator, scope, state));
}

function outcomeOf(text: string, evaluator: Evaluator, scope: Scope, state: EvaluationState): Evaluation {
  try {
    spend(STEPS.evaluation);
    const value = evaluator(scope);
    const warnings = state.warnings.all;
    const assertion = state.failedAssertion;
    if (assertion !== undefined) {
      return {
        ok: false,
        failure: `Assertion failure on evaluate the expression '${text}': ${assertion}`,
        warnings,
      };
    }
    if (!(value instanceof FeelError)) return { ok: true, value, warnings };
    return { ok: false, failure: failed(text, value.message), warnings };
  } catch (thrown) {
    // A RangeError is a stack overflow. It can happen if deep recursion and deep nesting are combined, even though each is within
    // its own limit.
    const error = thrown instanceof RangeError ? exhaust(thrown.message) : thrown;
    state.budget.steps -= STEPS.exception;
    state.leaveAllCalls();
    if (error instanceof FatalFailure) {
      return { ok: false, failure: failed(text, error.message), warnings: state.warnings.all };
    }
    if (error instanceof LimitExceeded) {
      return { ok: false, failure: unexpected(text, error.message), warnings: state.warnings.all };
    }
    // Where Zeebe throws an exception, it loses the warnings, so they are dropped here too.
    if (error instanceof UnexpectedFailure || error instanceof TemporalRangeError) {
      return { ok: false, failure: unexpected(text, error.message), warnings: [] };
    }
    throw error;
  }
}

function failed(text: string, detail: string): string {
  return `failed to evaluate expression '${text}': ${detail}`;
}

function unexpected(text: string, detail: string): string {
  return `failed to evaluate expression '${text}' : ${detail}`;
}
