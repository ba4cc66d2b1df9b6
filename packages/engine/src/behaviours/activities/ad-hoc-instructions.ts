/** Activates elements of an ad-hoc sub-process, or completes it, as its model or a client instructs (spec 30 §4). */
import type { AdHocSubProcess, CompiledExpression } from '@grevy/bpmn';
import { EMPTY_DOCUMENT, type AdHocActivation } from '@grevy/protocol';
import { requestTerminationOfChildren } from '../../elements/container.js';
import type { ElementContext } from '../../elements/element.js';
import { requestCompletion, valueFor } from '../../elements/transitions.js';
import { Failure, invariant, isFailure } from '../../failure.js';
import { MAX_AD_HOC_ACTIVATIONS } from '../../limits.js';
import { evaluateList } from '../variables/expressions.js';
import { mergeLocal } from '../variables/variables.js';

type Context = ElementContext<AdHocSubProcess>;

export interface AdHocViolation {
  readonly type: 'NOT_FOUND' | 'INVALID_ARGUMENT' | 'INVALID_STATE';
  readonly reason: string;
}

export function isAdHocSubProcess(context: ElementContext): context is Context {
  return context.element.elementType === 'AD_HOC_SUB_PROCESS';
}

/** Evaluates `activeElementsCollection` to the list of elements to activate. */
export function evaluateActiveElements(
  { processing, element, key }: Context,
  expression: CompiledExpression | undefined,
): readonly AdHocActivation[] | Failure {
  if (expression === undefined) return [];
  const list = evaluateList(processing, expression, key);
  if (isFailure(list)) return list;
  if (!list.items.every((item) => typeof item === 'string')) {
    return new Failure(
      'EXTRACT_VALUE_ERROR',
      `Expected result of the expression '${expression.text}' to be 'ARRAY' containing 'STRING' items, ` +
        `but was 'ARRAY' containing at least one non-'STRING' item.`,
    );
  }
  const activations = list.items.map((elementId) => ({ elementId, variables: EMPTY_DOCUMENT }));
  const violation = activationsViolation(element, activations);
  return violation === undefined ? activations : new Failure('EXTRACT_VALUE_ERROR', violation.reason);
}

/** Returns the reason why the activations are rejected as a whole, or undefined if all are valid. */
export function activationsViolation(
  { activatableElements }: AdHocSubProcess,
  activations: readonly AdHocActivation[],
): AdHocViolation | undefined {
  const prefix = 'Failed to activate ad-hoc elements.';
  if (activations.length > MAX_AD_HOC_ACTIVATIONS) {
    const reason =
      `${prefix} Expected at most ${MAX_AD_HOC_ACTIVATIONS} at once (MAX_AD_HOC_ACTIVATIONS), but got ` +
      `${activations.length}. Use a multi-instance activity for a long list.`;
    return { type: 'INVALID_ARGUMENT', reason };
  }
  const unknown = new Set(
    activations.map(({ elementId }) => elementId).filter((id) => !activatableElements.has(id)),
  );
  if (unknown.size === 0) return undefined;
  const ids = [...unknown].map((id) => `'${id}'`).join(', ');
  return { type: 'NOT_FOUND', reason: `${prefix} No BPMN elements found with ids: ${ids}.` };
}

/**
 * Activates each element in a new inner instance. The inner instances are created at once, so that the sub-process cannot
 * complete before the elements have run.
 */
export function activateElements(context: Context, activations: readonly AdHocActivation[]): void {
  const { processing, element, key, value } = context;
  const inner = valueFor(value, element.innerInstance, key);
  for (const { elementId, variables } of activations) {
    const activated = element.activatableElements.get(elementId);
    invariant(activated !== undefined, 'Expected the elements to be checked before they are activated');
    const innerKey = processing.newEvent('PROCESS_INSTANCE', 'ELEMENT_ACTIVATING', inner);
    processing.event('PROCESS_INSTANCE', 'ELEMENT_ACTIVATED', innerKey, inner);
    mergeLocal(processing, innerKey, value, variables);
    processing.followUp(
      'PROCESS_INSTANCE',
      'ACTIVATE_ELEMENT',
      processing.newKey(),
      valueFor(value, activated, innerKey),
    );
  }
}

/** Records that the completion condition is fulfilled. The sub-process completes as soon as it has no children. */
export function completeAdHocSubProcess(context: Context, cancelRemainingInstances: boolean): void {
  const { processing, key, value } = context;
  processing.event('AD_HOC_SUB_PROCESS_INSTRUCTION', 'COMPLETED', key, {
    adHocSubProcessInstanceKey: key,
    activateElements: [],
    cancelRemainingInstances,
    completionConditionFulfilled: true,
    tenantId: value.tenantId,
  });
  if (processing.state.instanceOf(key).childCount === 0) requestCompletion(context);
  else if (cancelRemainingInstances) requestTerminationOfChildren(context);
}
