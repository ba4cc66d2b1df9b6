/** The interfaces that all kinds of decision logic share (DMN clause 10.2, "Boxed expressions"). */
import type { LogicAudit, LogicKind } from '../evaluation/audit.js';
import type { Outcome } from '../evaluation/outcome.js';
import type { Scope } from '../evaluation/scope.js';

export interface LogicResult {
  readonly outcome: Outcome;
  readonly audit: LogicAudit;
}

/** Logic that can be nested in other logic. Every kind except a function definition can also be a decision's top-level logic. */
export interface BoxedExpression {
  evaluate(scope: Scope): LogicResult;
}

/** Logic of a decision or a business knowledge model. */
export interface DecisionLogic extends BoxedExpression {
  readonly kind: LogicKind;
}

export const NO_AUDIT: LogicAudit = {};
