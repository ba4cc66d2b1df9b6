/** Chooses the outgoing flows of an exclusive or inclusive gateway by their conditions (spec 10 §4.3, §4.4). */
import type { ExclusiveGateway, InclusiveGateway, SequenceFlow } from '@grevy/bpmn';
import { evaluateBoolean } from '../behaviours/variables/expressions.js';
import { Failure, isFailure } from '../failure.js';
import type { ElementContext } from './element.js';

const NO_FLOW_MATCHES = 'Expected at least one condition to evaluate to true, or to have a default flow';

/**
 * Returns the flows to take, or an empty list if the gateway has no outgoing flows, which ends the path. The conditions are
 * evaluated before anything is written, so a failure leaves no flow taken.
 */
export function chooseFlows(
  context: ElementContext<ExclusiveGateway | InclusiveGateway>,
): readonly SequenceFlow[] | Failure {
  const { element, processing, key } = context;
  const [first] = element.outgoing;
  if (first === undefined) return [];
  if (element.outgoing.length === 1 && first.condition === undefined) return element.outgoing;
  const chosen: SequenceFlow[] = [];
  for (const flow of element.outgoing) {
    if (flow === element.defaultFlow || flow.condition === undefined) continue;
    const fulfilled = evaluateBoolean(processing, flow.condition, key);
    if (isFailure(fulfilled)) return fulfilled;
    if (fulfilled && element.elementType === 'EXCLUSIVE_GATEWAY') return [flow];
    if (fulfilled) chosen.push(flow);
  }
  if (chosen.length > 0) return chosen;
  return element.defaultFlow === undefined
    ? new Failure('CONDITION_ERROR', NO_FLOW_MATCHES)
    : [element.defaultFlow];
}
