/** Decides which variables the edits of a correction refer to (spec 13 §9.7). */
import { documentEntries, type JsonText, type Key, keyToText, NO_KEY, type ValueOf } from '@grevy/protocol';
import { isWithin, type VariablePath } from '@grevy/protocol/variable-path';
import { passesVariable } from '../behaviours/activities/called-processes.js';
import type { ElementContext } from '../elements/element.js';
import { Rejection } from '../kernel/rejection.js';
import { forbidden, onProcess } from '../permissions/guarded.js';
import { variableOf } from '../state/variable-scopes.js';
import { inputCopiesOf, readsOuter } from './copies.js';
import { localValue } from './corrected-scope.js';
import {
  applyEdits,
  type Edit,
  type EditedVariable,
  type GivenVariable,
  readEdits,
  type ScopedEdit,
  valueAt,
} from './edited-values.js';
import { type FailedStep, mayUpdate, scopeOf } from './failed-step.js';
import { sourceThrough } from './links.js';
import { isSharedResult, type Namesake, namesakesIn } from './namesakes.js';
import { CorrectionRejection } from './rejection.js';
import { ambiguous, wholeValue } from './targets.js';

type Correction = ValueOf<'VARIABLE_DOCUMENT'>;

/** Whole values that come with edits are edits of their variables. */
export function findEditedVariables(
  steps: readonly FailedStep[],
  correction: Correction,
): readonly GivenVariable[] | Rejection {
  const byPath = readEdits(correction.edits);
  if (byPath instanceof Rejection) return byPath;
  const whole = [{ scopeKey: NO_KEY, variables: correction.variables }, ...correction.localVariables].flatMap(
    ({ scopeKey, variables }) =>
      documentEntries(variables).map(([name, value]): ScopedEdit => ({ path: [name], value, scopeKey })),
  );
  const variables = new Map<string, EditedVariable & { readonly edits: Edit[] }>();
  const finder = new TargetFinder(steps, correction.scopeId);
  for (const edit of [...byPath, ...whole]) {
    const [name] = edit.path;
    const targets = finder.find(edit);
    if (targets instanceof Rejection) return targets;
    for (const target of targets) {
      const isWhole = edit.index === undefined && edit.value !== undefined;
      const value = isWhole ? wholeValue(correction, target, name, edit.value) : edit.value;
      if (value instanceof Rejection) return value;
      const id = `${target.scope.key} ${name}`;
      const variable = variables.get(id) ?? { scope: target.scope, name, previous: target.value, edits: [] };
      variable.edits.push({ ...edit, value });
      variables.set(id, variable);
    }
  }
  return finder.stepWithoutEdit() ?? applyEdits(variables.values());
}

class TargetFinder {
  /** Each scope around a step, with one of the steps in it. */
  readonly #scopes = new Map<Key, readonly [ElementContext, FailedStep]>();
  readonly #editedKeys = new Set<Key>();
  #hasEditForAll = false;
  /** By the name of a variable: one step for each different list of namesakes, which the items of a loop mostly share. */
  readonly #cases = new Map<string, readonly (readonly [FailedStep, readonly Namesake[]])[]>();

  constructor(
    private readonly steps: readonly FailedStep[],
    private readonly scopeId: string,
  ) {
    for (const step of steps)
      for (const scope of [...step.callers, ...step.scopes]) this.#scopes.set(scope.key, [scope, step]);
  }

  find({ path, scopeKey }: ScopedEdit): readonly Namesake[] | Rejection {
    const [name] = path;
    if (scopeKey !== NO_KEY) {
      this.#editedKeys.add(scopeKey);
      const [scope, step] = this.#scopes.get(scopeKey) ?? [];
      return scope === undefined || step === undefined
        ? new CorrectionRejection({ kind: 'SCOPE_WITHOUT_INCIDENT', scopeKey: keyToText(scopeKey) })
        : chosen(scope, step, name);
    }
    this.#hasEditForAll = true;
    const targets = new Map<Key, Namesake>();
    let first: Namesake | undefined;
    for (const [step, namesakes] of this.#casesOf(name)) {
      const found = this.scopeId === '' ? ownVariable(step, namesakes, path) : this.#inScope(step, name);
      if (found instanceof Rejection) return found;
      for (const target of found) targets.set(target.scope.key, target);
      const [own] = found;
      first ??= own;
      if (this.scopeId === '' && own !== undefined && first !== undefined && !areAlike(first, own, path))
        return ambiguous(name, [first, own], { isAcrossIncidents: true });
    }
    return [...targets.values()];
  }

  /** A step outside all edited scopes would be retried without any of the values. */
  stepWithoutEdit(): Rejection | undefined {
    if (this.#hasEditForAll) return undefined;
    const outside = this.steps.find(
      ({ callers, scopes }) => ![...callers, ...scopes].some(({ key }) => this.#editedKeys.has(key)),
    );
    return outside && outsideScope(outside);
  }

  #casesOf(name: string): readonly (readonly [FailedStep, readonly Namesake[]])[] {
    const known = this.#cases.get(name);
    if (known !== undefined) return known;
    const cases = new Map<string, readonly [FailedStep, readonly Namesake[]]>();
    for (const step of this.steps) {
      const [process = step.context, ...inner] = step.scopes;
      const namesakes = namesakesIn(process, inner, name, step);
      const isOwnCase = this.scopeId !== '' || namesakes[0].value === undefined;
      const id = isOwnCase ? String(step.context.key) : namesakes.map(({ scope }) => scope.key).join();
      cases.set(id, [step, namesakes]);
    }
    this.#cases.set(name, [...cases.values()]);
    return [...cases.values()];
  }

  #inScope(step: FailedStep, name: string): readonly Namesake[] | Rejection {
    const scope = [...step.callers, ...step.scopes].findLast(({ element }) => element.id === this.scopeId);
    return scope === undefined ? outsideScope(step) : chosen(scope, step, name);
  }
}

function chosen(scope: ElementContext, step: FailedStep, name: string): readonly Namesake[] | Rejection {
  if (!mayUpdate(scope)) return forbidden(onProcess('UPDATE_PROCESS_INSTANCE', scope.value));
  const result = scope.key === step.context.key ? step.result.get(name) : undefined;
  return [{ scope, value: localValue(scope, name) ?? result }];
}

/** The variable from which the step's own one has got its value unchanged. A result that was merged outwards is edited in both places. */
function ownVariable(
  step: FailedStep,
  namesakes: readonly Namesake[],
  path: VariablePath,
): readonly Namesake[] | Rejection {
  const [name] = path;
  const isLinked = (inner: Namesake, outer: Namesake | undefined): boolean =>
    outer === undefined ||
    (inner.isResult === true ? isSharedResult(outer, inner, name) : passesUnchanged(inner.scope, path));
  const [outermost, ...inner] = namesakes;
  if (outermost === undefined || !namesakes.every((each, at) => isLinked(each, namesakes[at - 1])))
    return ambiguous(name, namesakes, { isAcrossIncidents: false });
  const isInProcess = outermost.scope.element.elementType === 'PROCESS';
  return [
    isInProcess ? inCallers(step, outermost, path) : outermost,
    ...inner.filter(({ isResult }) => isResult),
  ];
}

/** Goes up the call hierarchy as long as the value was passed unchanged, or the name is known only to a caller. */
function inCallers({ callers, scopes }: FailedStep, own: Namesake, path: VariablePath): Namesake {
  const [name] = path;
  let found = own;
  /** Whether the scopes around the next call activity supply the variable that was found. */
  let isPassed = true;
  let isMissedByMapping = scopes.some((scope) => readsOuter(scope, name));
  for (const scope of callers.toReversed()) {
    if (!mayUpdate(scope)) break;
    if (scope.element.elementType === 'CALL_ACTIVITY') {
      isPassed &&= passesVariable({ ...scope, element: scope.element }, name);
      const previous = variableOf(scope.processing.state, scope.key, name);
      if (found.value !== undefined && !(isPassed && isSameAt(path, scope, previous, found.value))) break;
      if (!isPassed && isMissedByMapping) break;
    }
    const value = localValue(scope, name);
    if (readsOuter(scope, name)) isPassed = isMissedByMapping = true;
    const isOuterEnd = scope.element.elementType === 'PROCESS' && found.value === undefined;
    if (isPassed && (value !== undefined || (isOuterEnd && isMissedByMapping))) found = { scope, value };
    if (value !== undefined && scope.element.elementType !== 'PROCESS' && !passesUnchanged(scope, path))
      break;
  }
  return found;
}

/** A variable that the caller lacks was created by the called process. */
function isSameAt(
  path: VariablePath,
  scope: ElementContext,
  outer: JsonText | undefined,
  inner: JsonText,
): boolean {
  if (outer === undefined) return false;
  const [outerAt, innerAt] = [outer, inner].map((previous) => valueAt({ scope, previous }, path));
  if (innerAt !== undefined || path.length === 1) return outerAt === innerAt;
  // A new field needs its object in both.
  const [name, ...steps] = path;
  return (
    outerAt === undefined && valueAt({ scope, previous: outer }, [name, ...steps.slice(0, -1)]) !== undefined
  );
}

/** Whether an input mapping gives the path the value that it has outside the scope. */
function passesUnchanged(scope: ElementContext, [name, ...steps]: VariablePath): boolean {
  const [copy, ...others] = inputCopiesOf(scope).filter((each) => each.name === name);
  if (copy === undefined || copy.isLoopItem || others.length > 0) return false;
  return copy.links.some((link) => {
    const source = link.passes && isWithin(steps, link.at) ? sourceThrough(link, steps) : undefined;
    return source?.length === steps.length + 1 && isWithin(source, [name, ...steps]);
  });
}

function areAlike(one: Namesake, other: Namesake, path: VariablePath): boolean {
  const [first, second] = [one, other].map(({ scope, value }) => valueAt({ scope, previous: value }, path));
  return one.scope.element === other.scope.element && first === second;
}

function outsideScope({ context, scopes }: FailedStep): Rejection {
  return new CorrectionRejection({
    kind: 'INCIDENT_OUTSIDE_SCOPE',
    step: scopeOf(context),
    scopes: scopes.map(scopeOf),
  });
}
