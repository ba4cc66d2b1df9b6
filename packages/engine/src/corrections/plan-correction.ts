/** Plans all writes of a correction with whole values before the first one, so that a rejection changes nothing (spec 13 §9.7, ADR 312). */
import type { MultiInstanceBody } from '@grevy/bpmn';
import { EMPTY_DOCUMENT, type Key, type ValueOf } from '@grevy/protocol';
import type { ElementContext } from '../elements/element.js';
import type { Processing } from '../kernel/processing.js';
import type { Rejection } from '../kernel/rejection.js';
import { MAX_UNSELECTED_CORRECTION_SHARE } from '../limits.js';
import { ChangePlan, type Writes } from './plan/change-plan.js';
import { estimatedBytesOf, type Write } from './changes.js';
import { type FailedStep, failedStepsIn } from './failed-step.js';
import type { KeptValue } from './report/kept-values.js';
import { type CorrectedScope, Propagation } from './propagation.js';
import { CorrectionRejection } from './rejection.js';
import { Targets } from './targets.js';

export class CorrectionPlan implements Writes {
  readonly writes = new Map<Key, Map<string, Write>>();
  readonly loops = new Map<Key, ElementContext<MultiInstanceBody>>();
  readonly changedScopes = new Set<Key>();
  /** The scopes around the steps that the plan covers. */
  readonly scopeKeys = new Set<Key>();
  /** The stale copies that a forced correction leaves as they are. */
  readonly kept: KeptValue[] = [];
  #estimatedBytes = 0;

  /** @returns false if the plan would exceed `maxBytes`; nothing is added then */
  add(path: readonly CorrectedScope[], maxBytes = Infinity): boolean {
    const writes = path.flatMap(({ scope: { key }, corrected }) =>
      [...corrected].flatMap(([name, { scope, value, previous, isGiven }]) => {
        const isNew = scope.key === key && this.writes.get(key)?.has(name) !== true;
        return isNew && value !== undefined && (isGiven || value !== previous)
          ? { scope, name, value, previous, isGiven }
          : [];
      }),
    );
    const bytes = this.#estimatedBytes + estimatedBytesOf(writes);
    if (bytes > maxBytes) return false;
    this.#estimatedBytes = bytes;
    for (const write of writes) {
      const {
        scope: { key },
        name,
        value,
        previous,
      } = write;
      this.writes.set(key, (this.writes.get(key) ?? new Map<string, Write>()).set(name, write));
      if (value !== previous) this.changedScopes.add(key);
    }
    for (const { scope, corrected } of path) {
      const { element, key: scopeKey } = scope;
      if (this.scopeKeys.has(scopeKey)) continue;
      this.scopeKeys.add(scopeKey);
      const kind = element.elementType === 'PROCESS' ? 'CALLED_PROCESS' : 'COPY';
      for (const [name, { value, scope: owner }] of corrected)
        if (value === undefined && owner.key === scopeKey)
          this.kept.push({ kind, name, elementId: element.id, scopeKey, isChanged: true });
      if (element.elementType !== 'MULTI_INSTANCE_BODY') continue;
      const collection = element.loop.inputCollection;
      if (collection.kind === 'feel' && collection.compiled.freeNames.some((name) => corrected.has(name)))
        this.loops.set(scope.key, { ...scope, element });
    }
    return true;
  }
}

export function planCorrection(
  processing: Processing,
  steps: readonly FailedStep[],
  correction: ValueOf<'VARIABLE_DOCUMENT'>,
): CorrectionPlan | CorrectionRejection {
  const { expressionBudget } = processing;
  const targets = Targets.find(steps, correction);
  // Without a budget every evaluation fails, which would look like an ambiguous name or a stale copy.
  if (expressionBudget.isSpent) return new CorrectionRejection({ kind: 'BUDGET_SPENT' });
  if (targets instanceof CorrectionRejection) return targets;

  const { variables, localVariables, refresh } = correction;
  const isEmpty = variables === EMPTY_DOCUMENT && localVariables.length + refresh.length === 0;
  const propagation = new Propagation(targets, isEmpty, correction.isForced);
  const plan = new CorrectionPlan();
  for (const step of steps) {
    const path = propagation.follow(step, true);
    if (processing.expressionBudget.isSpent) return new CorrectionRejection({ kind: 'BUDGET_SPENT' });
    if ('kind' in path) return new CorrectionRejection(path);
    plan.add(path);
  }
  expressionBudget.withShare(2, () => addUnselectedSteps(processing, steps, propagation, plan));
  return plan;
}

/** Follows the writes into the scopes that the plan does not cover, to report their copies or to refresh them. */
export function planFurtherCopies(
  processing: Processing,
  steps: readonly FailedStep[],
  { refreshesCopies, isForced }: ValueOf<'VARIABLE_DOCUMENT'>,
  settled: CorrectionPlan,
): ChangePlan | Rejection {
  const given = [...settled.writes.values()]
    .flatMap((writes) => [...writes.values()])
    .filter(({ isGiven }) => isGiven)
    .map((write) => ({ ...write, edits: [{ path: [write.name] as const, value: write.value }] }));
  const refreshes = refreshesCopies ? 'ALL' : 'NONE';
  const isNamed = (key: Key, name: string) => settled.writes.get(key)?.has(name) === true;
  const plan = ChangePlan.of(processing, { given, steps, refreshes, isForced, isNamed, settled });
  if (plan instanceof ChangePlan) plan.kept.add(settled.kept);
  return plan;
}

/** Once a source has changed, a later correction could no longer tell the copies of other failed steps from a worker's changes. */
function addUnselectedSteps(
  processing: Processing,
  selected: readonly FailedStep[],
  propagation: Propagation,
  plan: CorrectionPlan,
): void {
  const selectedKeys = new Set(selected.map(({ context }) => context.key));
  const maxBytes = processing.environment.limits.maxBatchBytes * MAX_UNSELECTED_CORRECTION_SHARE;
  for (const step of failedStepsIn(processing, [...plan.changedScopes])) {
    if (selectedKeys.has(step.context.key)) continue;
    const path = propagation.follow(step, false);
    if (processing.expressionBudget.isSpent) return;
    if (!('kind' in path) && !plan.add(path, maxBytes)) return;
  }
}
