/** The variables of one name in the scopes around a failed step, and whether they are copies of each other (spec 13 §9.7). */
import { JSON_NULL, type JsonText } from '@grevy/protocol';
import type { ElementContext } from '../elements/element.js';
import { isFlowNode } from '../elements/transitions.js';
import { type Copy, inputCopiesOf, readsOuter, textOf } from './copies.js';
import type { FailedStep } from './failed-step.js';
import { parsed } from './parsed-variables.js';

export interface Namesake {
  readonly scope: ElementContext;
  /** Undefined for a variable that does not exist yet. */
  readonly value: JsonText | undefined;
  /** The loop item or the input mapping that computes the variable. */
  readonly copy?: Copy | undefined;
  readonly isResult?: boolean;
}

/** Outermost first. The first scope also counts if no scope has the name, or if a mapping has missed it. */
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
  // A repeated activation creates its copies anew. If its mappings read the name, a value can only be meant as their source.
  const exists =
    isStep && step.repeatsActivation && copy !== undefined ? !readsOuter(scope, name) : value !== undefined;
  return exists ? { scope, value, copy, isResult: result !== undefined } : undefined;
}

/** Whether the model passes the value unchanged between the two variables. Equal values alone may be a coincidence. */
export function areCopies(outer: Namesake, inner: Namesake, name: string, given: JsonText): boolean {
  const { scope, copy } = inner;
  if (copy === undefined) return inner.isResult === true && isSharedResult(outer, inner, name);
  const hasItem = inputCopiesOf(scope).some((each) => each.isLoopItem && each.name === name);
  if (hasItem || !copy.sources.includes(name) || copy.sources.length > 1) return false;
  const copied = (text: JsonText) => textOf(scope, parsed(scope.processing, text));
  const mapped = copy.compute(() => parsed(scope.processing, given));
  if (textOf(scope, mapped) !== copied(given)) return false;
  // Once the two have diverged, one value for both would overwrite a change.
  const { value = JSON_NULL } = outer;
  return [JSON_NULL, given, inner.value].includes(value) || copied(value) === inner.value;
}

/** A result without output mappings has been merged into the outer variable, and a called process returns the variables that it got. */
export function isSharedResult(outer: Namesake, { scope, value }: Namesake, name: string): boolean {
  const { element, processing, key } = scope;
  if (isFlowNode(scope) && scope.element.outputMappings === undefined)
    return value === outer.value || processing.state.localVariable(key, name) === undefined;
  return (
    element.elementType === 'CALL_ACTIVITY' && element.propagateAllParentVariables && value === outer.value
  );
}
