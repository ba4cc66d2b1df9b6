/** Plans all writes of a correction before the first one, so that a rejection changes nothing (spec 13 §9.7, ADR 312). */
import type { MultiInstanceBody } from '@grevy/bpmn';
import { EMPTY_DOCUMENT, type IncidentValue, type Key, type ValueOf } from '@grevy/protocol';
import type { ElementContext } from '../elements/element.js';
import type { Processing } from '../kernel/processing.js';
import { MAX_UNSELECTED_CORRECTION_SHARE } from '../limits.js';
import type { Write } from './changes.js';
import { type FailedStep, failedStepOf, failedStepsIn } from './failed-step.js';
import { type CorrectedScope, Propagation } from './propagation.js';
import { CorrectionRejection } from './rejection.js';
import { Targets } from './targets.js';

/** An estimate of the two records that write a variable, without its value. */
const BYTES_PER_WRITE = 300;

export class CorrectionPlan {
  /** By the key of the scope. A scope comes before the scopes inside it. */
  readonly writes = new Map<Key, Map<string, Write>>();
  /** The loops whose input collection reads a corrected variable. */
  readonly loops = new Map<Key, ElementContext<MultiInstanceBody>>();
  readonly changedScopes = new Set<Key>();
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
    const bytes = writes.reduce(
      (sum, { value }) => sum + BYTES_PER_WRITE + 2 * value.length,
      this.#estimatedBytes,
    );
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
      const { element } = scope;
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
  incidents: readonly IncidentValue[],
  correction: ValueOf<'VARIABLE_DOCUMENT'>,
): CorrectionPlan | CorrectionRejection {
  const { expressionBudget } = processing;
  const steps: FailedStep[] = [];
  for (const incident of incidents) {
    const step = failedStepOf(processing, incident);
    if (step === undefined)
      return new CorrectionRejection({ kind: 'MISSING_STEP', stepId: incident.elementId });
    steps.push(step);
  }
  const targets = Targets.find(steps, correction);
  // Without a budget every evaluation fails, which would look like an ambiguous name or a stale copy.
  if (expressionBudget.isSpent) return new CorrectionRejection({ kind: 'BUDGET_SPENT' });
  if (targets instanceof CorrectionRejection) return targets;

  const { variables, localVariables, refresh } = correction;
  const isEmpty = variables === EMPTY_DOCUMENT && localVariables.length + refresh.length === 0;
  const propagation = new Propagation(targets, isEmpty);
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
