/**
 * Finds the variables that share a name in the scopes around a failed element, and whether an inner variable is a copy of an
 * outer one (spec 13 §9.7).
 */
import type { JsonText } from '@grevy/protocol';
import { isWithin, type VariablePath } from '@grevy/protocol/variable-path';
import type { ElementContext } from '../elements/element.js';
import { isFlowNode } from '../elements/transitions.js';
import { type Copy, inputCopiesOf, readsOuter, textOf } from './copies.js';
import type { Edit } from './edited-values.js';
import type { FailedStep } from './failed-step.js';
import { sourceThrough } from './links.js';
import { parsed } from './parsed-variables.js';

export interface Namesake {
  readonly scope: ElementContext;
  /** The variable's value, or undefined if it does not exist yet. */
  readonly value: JsonText | undefined;
  /** The loop item or the input mapping that computes the variable. */
  readonly copy?: Copy | undefined;
  readonly isResult?: boolean;
}

/**
 * Returns the variables called `name` in the scopes `first` and `inner`, outermost first. The list starts with a valueless entry
 * for `first` in two cases: no scope has the variable, or an input mapping tried to read it from an outer scope and found
 * nothing.
 */
export function namesakesIn(
  first: ElementContext,
  inner: readonly ElementContext[],
  name: string,
  step: FailedStep,
): readonly [Namesake, ...Namesake[]] {
  const found = [first, ...inner].flatMap((scope) => namesakeAt(scope, name, step) ?? []);
  const [outermost, ...others] = found;
  const missing = { scope: first, value: undefined };
  if (outermost === undefined) return [missing];
  const isMissed = inner
    .slice(0, inner.indexOf(outermost.scope) + 1)
    .some((scope) => readsOuter(scope, name));
  return isMissed ? [missing, ...found] : [outermost, ...others];
}

function namesakeAt(scope: ElementContext, name: string, step: FailedStep): Namesake | undefined {
  const isStep = scope === step.context;
  const result = isStep ? step.result.get(name) : undefined;
  const value = scope.processing.state.localVariable(scope.key, name)?.value ?? result;
  const copy = inputCopiesOf(scope).findLast((each) => each.name === name);
  // If the retry activates the element again, its input mappings will overwrite its local variables. So a local variable that is
  // mapped from an outer variable of the same name is treated as missing, which makes the edit go to the outer variable.
  const exists =
    isStep && step.repeatsActivation && copy !== undefined ? !readsOuter(scope, name) : value !== undefined;
  return exists ? { scope, value, copy, isResult: result !== undefined } : undefined;
}

/**
 * Whether the inner variable received the value at the edit's path unchanged from the outer variable. Equal values alone do not
 * prove this.
 */
export function isLinked(outer: Namesake, inner: Namesake, { path, value }: Edit): boolean {
  const [name] = path;
  const { scope, copy } = inner;
  if (inner.isResult === true) return isSharedResult(outer, inner, name);
  if (passesUnchanged(scope, path)) return true;
  // An input mapping such as `get or else(amount, 0)` passes only some values on unchanged. So the code below evaluates the
  // mapping with the corrected value, and checks whether the result equals that value.
  const readsOnlyItsName = inputCopiesOf(scope).every(
    (each) => each.name !== name || (!each.isLoopItem && String(each.sources) === name),
  );
  if (copy?.isLoopItem !== false || !readsOnlyItsName || path.length > 1 || value === undefined) return false;
  const given = parsed(scope.processing, value);
  return (
    textOf(
      scope,
      copy.compute(() => given),
    ) === textOf(scope, given)
  );
}

/** Whether an input mapping of the scope copies the value at this variable path unchanged from the outer scope. */
export function passesUnchanged(scope: ElementContext, [name, ...steps]: VariablePath): boolean {
  const [copy, ...others] = inputCopiesOf(scope).filter((each) => each.name === name);
  if (copy === undefined || copy.isLoopItem || others.length > 0) return false;
  return copy.links.some((link) => {
    const source = link.passes && isWithin(steps, link.at) ? sourceThrough(link, steps) : undefined;
    return source?.length === steps.length + 1 && isWithin(source, [name, ...steps]);
  });
}

/**
 * Whether a variable in an element's result is only a copy of the outer variable with the same name. That can happen in two
 * cases: the element has no output mappings, or a called process has returned the variable unchanged.
 */
function isSharedResult(outer: Namesake, { scope, value }: Namesake, name: string): boolean {
  const { element, processing, key } = scope;
  if (isFlowNode(scope) && scope.element.outputMappings === undefined)
    return value === outer.value || processing.state.localVariable(key, name) === undefined;
  return (
    element.elementType === 'CALL_ACTIVITY' && element.propagateAllParentVariables && value === outer.value
  );
}
