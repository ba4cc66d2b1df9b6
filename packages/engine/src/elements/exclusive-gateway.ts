/** Exclusive gateway: tests its flows from the last in the file to the first, and takes the default flow if no condition is true (spec 10 §4.3). */
import type { ExclusiveGateway, SequenceFlow } from '@grevy/bpmn';
import { evaluateBoolean } from '../behaviours/variables/expressions.js';
import { Failure, isFailure } from '../failure.js';
import type { ElementContext, ElementProcessor } from './element.js';

export const NO_FLOW_MATCHES =
  'Expected at least one condition to evaluate to true, or to have a default flow';

export const exclusiveGateway: ElementProcessor<ExclusiveGateway, readonly SequenceFlow[]> = {
  evaluate: chooseFlow,
  afterActivated: (_context, flows) => ({ flows }),
};

/** Returns the one flow to take, or an empty list if the gateway has no outgoing flows, which ends the path. */
function chooseFlow(context: ElementContext<ExclusiveGateway>): readonly SequenceFlow[] | Failure {
  const { element, processing, key } = context;
  const [first] = element.outgoing;
  if (first === undefined) return [];
  if (element.outgoing.length === 1 && first.condition === undefined) return element.outgoing;
  for (const flow of element.outgoing) {
    if (flow === element.defaultFlow || flow.condition === undefined) continue;
    const fulfilled = evaluateBoolean(processing, flow.condition, key);
    if (isFailure(fulfilled)) return fulfilled;
    if (fulfilled) return [flow];
  }
  return element.defaultFlow === undefined
    ? new Failure('CONDITION_ERROR', NO_FLOW_MATCHES)
    : [element.defaultFlow];
}
