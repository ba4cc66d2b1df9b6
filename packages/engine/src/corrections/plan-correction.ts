/** Plans a correction on copies of the variables, and then checks the result. A rejection changes nothing (spec 13 §9.7, ADR 312). */
import type { Key, ValueOf } from '@grevy/protocol';
import type { CorrectionReason } from '@grevy/protocol/correction-reason';
import type { Processing } from '../kernel/processing.js';
import { Rejection } from '../kernel/rejection.js';
import { findDroppedField } from './checks/dropped-fields.js';
import { findOverwrittenMask } from './checks/finished-rows.js';
import { findLoopFault } from './checks/loop-rule.js';
import { findFixedObstacle, findOutdatedCopies, findUnfollowedCopies } from './checks/obstacles.js';
import { findOtherCase } from './checks/other-case.js';
import { findStrayVariable } from './checks/stray-variables.js';
import { inputCopiesOf } from './copies.js';
import type { GivenVariable } from './edited-values.js';
import type { FailedStep } from './failed-step.js';
import { ChangePlan, type ChangeRequest } from './plan/change-plan.js';
import { CorrectionRejection } from './rejection.js';

type Correction = ValueOf<'VARIABLE_DOCUMENT'>;

export function planCorrection(
  processing: Processing,
  steps: readonly FailedStep[],
  given: readonly GivenVariable[],
  correction: Correction,
): ChangePlan | Rejection {
  const { refresh, refreshesCopies, maskedVariables } = correction;
  const seen = new Set(steps.flatMap((step) => namedCopies(step, refresh)));
  const around = new Set(
    steps.flatMap(({ callers, scopes }) => [...callers, ...scopes].map(({ key }) => key)),
  );
  const unused = new Set(refresh);
  // Whether the correction's `refresh` list selects the local copy `name` in the scope `key`. A listed name selects the copy that
  // the failed element sees. It also selects a shadowed copy in an enclosing scope, if an edit affects that copy (`isReached`).
  const isNamed = (key: Key, name: string, isReached: boolean): boolean => {
    const isMeant = seen.has(`${key} ${name}`) || (isReached && around.has(key) && refresh.includes(name));
    if (isMeant) unused.delete(name);
    return isMeant;
  };
  const refreshes = refreshesCopies ? 'ALL' : 'FAILED_STEPS';
  const request = { given, steps, refreshes, maskedVariables, isNamed } as const;
  const plan = planKeepingLists(processing, request, correction.isForced);
  if (plan instanceof Rejection) return plan;
  const [unknown] = unused;
  if (unknown !== undefined) return new CorrectionRejection({ kind: 'UNKNOWN_COPY', name: unknown });
  processing.expressionBudget.renew();
  const reason = (correction.isForced ? undefined : findMistake(plan, correction)) ?? findFixedObstacle(plan);
  // Once the expression budget is spent, every evaluation fails, so the results of the checks would be meaningless.
  if (processing.expressionBudget.isSpent) return new CorrectionRejection({ kind: 'BUDGET_SPENT' });
  return reason === undefined ? plan : new CorrectionRejection(reason);
}

/** Plans an edit of variables that refers to no incident. */
export function planEdit(
  processing: Processing,
  given: readonly GivenVariable[],
  { refreshesCopies, maskedVariables, isForced }: Correction,
): ChangePlan | Rejection {
  const refreshes = refreshesCopies ? 'ALL' : 'NONE';
  const plan = planKeepingLists(processing, { given, steps: [], refreshes, maskedVariables }, isForced);
  if (plan instanceof Rejection || isForced) return plan;
  const reason = findOtherCase(plan) ?? findUnfollowedCopies(plan);
  return reason === undefined ? plan : new CorrectionRejection(reason);
}

/**
 * Plans a change under the rule for loops. A forced violation is planned again without any adjustment, because nobody knows which
 * item belongs to which row afterwards.
 */
function planKeepingLists(
  processing: Processing,
  request: ChangeRequest,
  isForced: boolean,
): ChangePlan | Rejection {
  const plan = ChangePlan.of(processing, request);
  const fault = plan instanceof Rejection ? undefined : findLoopFault(plan);
  if (fault === undefined) return plan;
  if (!isForced) return new CorrectionRejection(fault);
  processing.expressionBudget.renew();
  return ChangePlan.of(processing, { ...request, forcedFault: fault });
}

/** Runs the checks that the sender can override with `force`. */
function findMistake(plan: ChangePlan, { scopeId, refresh }: Correction): CorrectionReason | undefined {
  return (
    findStrayVariable(plan, scopeId !== '') ??
    findOtherCase(plan) ??
    findOverwrittenMask(plan) ??
    findOutdatedCopies(plan, plan.request.given.length + refresh.length === 0) ??
    findDroppedField(plan) ??
    findUnfollowedCopies(plan)
  );
}

/**
 * Finds the local variable copies, such as mapped inputs, that have one of `names` and that the failed element sees. If nested
 * scopes have copies with the same name, the innermost copy is selected. An outer copy is selected too if it is the source of a
 * selected copy.
 */
function namedCopies({ scopes }: FailedStep, names: readonly string[]): readonly string[] {
  const named: string[] = [];
  const wanted = new Set(names);
  for (const scope of scopes.toReversed()) {
    for (const { name, sources } of inputCopiesOf(scope).toReversed()) {
      if (!wanted.delete(name)) continue;
      named.push(`${scope.key} ${name}`);
      for (const source of sources) if (names.includes(source)) wanted.add(source);
    }
  }
  return named;
}
