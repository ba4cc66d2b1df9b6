/** Follows a correction from the outermost calling process down to a failed step (spec 13 §9.7). */
import { documentFromEntries, type JsonDocument, type Key } from '@grevy/protocol';
import type { CorrectionObstacle } from '@grevy/protocol/correction-reason';
import type { ElementContext } from '../elements/element.js';
import {
  type Corrected,
  type CorrectedVariables,
  correctScope,
  correctStep,
  localValue,
  type ScopeView,
  viewOf,
} from './corrected-scope.js';
import { type FailedStep, mayUpdate } from './failed-step.js';
import { findFixedObstacle, findGuessedObstacle, reorderedLoop } from './obstacles.js';
import type { Targets } from './targets.js';

export interface CorrectedScope {
  readonly scope: ElementContext;
  readonly corrected: CorrectedVariables;
}

const NO_VARIABLES: ScopeView = { corrected: new Map(), before: () => undefined, after: () => undefined };

/** Evaluates each scope once, however many failed steps it contains. */
export class Propagation {
  readonly #views = new Map<Key, ScopeView>();
  /** By the values that are assumed in the calling processes. */
  readonly #callerViews = new Map<JsonDocument, Map<Key, ScopeView>>();

  constructor(
    private readonly targets: Targets,
    private readonly checksAllCopies: boolean,
    private readonly isForced: boolean,
  ) {}

  /**
   * @param isSelected false for a step that only follows the values that change
   * @returns the step's own scopes, or the obstacle that keeps the correction from the step
   */
  follow(step: FailedStep, isSelected: boolean): readonly CorrectedScope[] | CorrectionObstacle {
    const path: CorrectedScope[] = [];
    let outer: ScopeView | undefined;
    const enter = (scope: ElementContext): ScopeView => {
      const view = outer ?? enterProcess(scope, step.callers.at(-1), this.#followCallers(step));
      if (isSelected) return view;
      return {
        ...view,
        corrected: new Map([...view.corrected].filter(([, each]) => each.value !== each.previous)),
      };
    };
    const rulesOf = ({ key }: ElementContext) => ({
      ...this.targets.of(key),
      mayCompute: true,
      checksAllCopies: this.checksAllCopies,
      isForced: this.isForced,
    });
    for (const scope of step.scopes.slice(0, -1)) {
      const obstacle =
        outer === undefined || this.isForced ? undefined : reorderedLoop(step.context, scope, outer);
      if (obstacle !== undefined) return obstacle;
      outer = this.#views.get(scope.key) ?? viewOf(scope, correctScope(scope, enter(scope), rulesOf(scope)));
      this.#views.set(scope.key, outer);
      path.push({ scope, corrected: outer.corrected });
    }
    const around = enter(step.context);
    const corrected = correctStep(step, around, rulesOf(step.context));
    return (
      (this.isForced ? undefined : findGuessedObstacle(step, around, corrected)) ??
      findFixedObstacle(step, corrected) ?? [...path, { scope: step.context, corrected }]
    );
  }

  /** Assuming the values of a called instance in its callers shows which of its inputs are stale. */
  #followCallers({ callers, incident }: FailedStep): ScopeView {
    const assumed = [...this.targets.of(incident.processInstanceKey).values];
    const document = documentFromEntries(assumed);
    const views = this.#callerViews.get(document) ?? new Map<Key, ScopeView>();
    this.#callerViews.set(document, views);
    return callers.reduce((outer, scope, index) => {
      const known = views.get(scope.key);
      if (known !== undefined) return known;
      const isProcess = scope.element.elementType === 'PROCESS';
      const { values, refreshed } = this.targets.of(scope.key);
      const corrected = correctScope(
        scope,
        isProcess ? enterProcess(scope, callers[index - 1], outer) : outer,
        {
          values: new Map([
            ...assumed.filter(([name]) => isProcess || localValue(scope, name) !== undefined),
            ...values,
          ]),
          refreshed,
          mayCompute: mayUpdate(scope),
          checksAllCopies: false,
          isForced: this.isForced,
        },
      );
      const view = viewOf(scope, corrected);
      views.set(scope.key, view);
      return view;
    }, NO_VARIABLES);
  }
}

/** A name may mean something else in the caller, so an input that the caller has computed from it is never refreshed. */
function enterProcess(scope: ElementContext, call: ElementContext | undefined, ofCall: ScopeView): ScopeView {
  const passesAll = call?.element.elementType === 'CALL_ACTIVITY' && call.element.propagateAllParentVariables;
  const corrected = new Map<string, Corrected>();
  for (const [name, passed] of ofCall.corrected) {
    const previous = localValue(scope, name);
    const isReceived = previous !== undefined && (passesAll || passed.scope.key === call?.key);
    if (isReceived && passed.value !== passed.previous)
      corrected.set(name, {
        value: passed.value === previous ? previous : undefined,
        previous,
        isGiven: false,
        scope,
      });
  }
  return { ...NO_VARIABLES, corrected };
}
