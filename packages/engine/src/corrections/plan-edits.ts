/** Plans a correction by path, which needs no guard that guesses what the sender has meant (spec 13 §9.7, ADR 312). */
import { JSON_NULL, type ValueOf } from '@grevy/protocol';
import type { CorrectionObstacle } from '@grevy/protocol/correction-reason';
import type { Processing } from '../kernel/processing.js';
import { Rejection } from '../kernel/rejection.js';
import { ChangePlan } from './plan/change-plan.js';
import type { Corrected } from './corrected-scope.js';
import { findEditedVariables } from './edit-targets.js';
import { type FailedStep, mayUpdate, scopeOf } from './failed-step.js';
import { findFixedObstacle } from './obstacles.js';
import { CorrectionRejection } from './rejection.js';
import { namedCopies } from './targets.js';

export function planEdits(
  processing: Processing,
  steps: readonly FailedStep[],
  correction: ValueOf<'VARIABLE_DOCUMENT'>,
): ChangePlan | Rejection {
  const { refresh, refreshesCopies, isForced } = correction;
  const given = findEditedVariables(steps, correction);
  if (given instanceof Rejection) return given;
  const seen = new Set(
    steps.flatMap((step) => namedCopies(step, refresh).map(([key, name]) => `${key} ${name}`)),
  );
  const around = new Set(
    steps.flatMap(({ callers, scopes }) => [...callers, ...scopes].map(({ key }) => key)),
  );
  const unused = new Set(refresh);
  const plan = ChangePlan.of(processing, {
    given,
    steps,
    refreshes: refreshesCopies ? 'ALL' : 'FAILED_STEPS',
    isForced,
    // A copy that the step does not see is meant only if an edit reaches it.
    isNamed(key, name, isReached) {
      const isNamed = seen.has(`${key} ${name}`) || (isReached && around.has(key) && refresh.includes(name));
      if (isNamed) unused.delete(name);
      return isNamed;
    },
  });
  if (plan instanceof Rejection) return plan;
  const [unknown] = unused;
  if (unknown !== undefined) return new CorrectionRejection({ kind: 'UNKNOWN_COPY', name: unknown });
  for (const step of steps) {
    const obstacle = (isForced ? undefined : findOldValue(plan, step)) ?? findOtherObstacle(plan, step);
    if (processing.expressionBudget.isSpent) return new CorrectionRejection({ kind: 'BUDGET_SPENT' });
    if (obstacle !== undefined) return new CorrectionRejection(obstacle);
  }
  return plan;
}

/** Only the sender can say whether the step may go on with an old copy, or its loop with shifted rows. */
function findOldValue(
  plan: ChangePlan,
  { context, callers, scopes }: FailedStep,
): CorrectionObstacle | undefined {
  const stepId = context.element.id;
  const around = [...callers, ...scopes].filter(mayUpdate).flatMap(({ key }) => plan.scopeAt(key) ?? []);
  const name = around.findLast(({ misplacedItem }) => misplacedItem !== undefined)?.misplacedItem;
  if (name !== undefined) return { kind: 'KEPT_LOOP_ITEM', stepId, name };
  const { reached, repeatedInputs = [] } = around.at(-1) ?? {};
  if (![...(reached?.values() ?? []), ...repeatedInputs].some(({ stale }) => stale !== undefined))
    return undefined;
  const copies = around
    .flatMap(({ own }) => own)
    .flatMap(({ name, scope, stale }) => (stale === undefined ? [] : { name, ...scopeOf(scope), ...stale }));
  return { kind: 'OUTDATED_COPIES', stepId, copies };
}

function findOtherObstacle(plan: ChangePlan, step: FailedStep): CorrectionObstacle | undefined {
  const corrected = new Map<string, Corrected>();
  for (const [name, variable] of plan.scopeAt(step.context.key)?.reached ?? []) {
    const { scope, previous, value, uncovered, edits } = variable;
    if (value === undefined && step.result.has(name))
      return { kind: 'RESTORED_RESULT', stepId: step.context.element.id, name };
    corrected.set(name, {
      scope,
      previous,
      value: value ?? uncovered ?? JSON_NULL,
      isGiven: edits !== undefined,
    });
  }
  return findFixedObstacle(step, corrected);
}
