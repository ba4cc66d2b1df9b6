/**
 * The completion condition of a multi-instance activity (spec 11 §11.8): evaluated whenever an inner instance completes.
 */
import type { MultiInstanceBody } from '@grevy/bpmn';
import type { FeelValue } from '@grevy/feel';
import type { ElementContext } from '../../elements/element.js';
import type { Failure } from '../../failure.js';
import type { ElementInstance } from '../../state/element-instance.js';
import { evaluateBoolean, evaluationContextOf } from '../variables/expressions.js';

/** Whether the completion condition is met; false if there is none. Counters such as `numberOfInstances` shadow variables. */
export function isCompletionConditionFulfilled(
  { processing, element, key }: ElementContext<MultiInstanceBody>,
  inner: ElementContext,
): boolean | Failure {
  const { completionCondition } = element.loop;
  if (completionCondition === undefined) return false;
  const { lookup, runtime } = evaluationContextOf(processing, inner.key);
  const body = processing.state.instanceOf(key);
  const withCounters = (name: string) => counterOf(body, name) ?? lookup(name);
  return evaluateBoolean(processing, completionCondition, inner.key, { lookup: withCounters, runtime });
}

/**
 * Returns a counter such as `numberOfCompletedInstances`, with the value that it will have once the completing inner instance has
 * completed.
 */
function counterOf(body: ElementInstance, name: string): FeelValue | undefined {
  switch (name) {
    case 'numberOfInstances':
      return body.activatedChildren;
    case 'numberOfActiveInstances':
      return body.childCount - 1;
    case 'numberOfCompletedInstances':
      return body.completedChildren + 1;
    case 'numberOfTerminatedInstances':
      return body.terminatedChildren;
    default:
      return undefined;
  }
}
