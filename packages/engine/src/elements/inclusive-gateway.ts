/**
 * Inclusive gateway: takes every outgoing flow whose condition is true, else the default flow (spec 10 §4.4).
 * Whether a join may fire is decided before its activation (behaviours/tokens/inclusive-join.ts).
 */
import type { InclusiveGateway, SequenceFlow } from '@grevy/bpmn';
import { evaluateBoolean } from '../behaviours/variables/expressions.js';
import { Failure, isFailure } from '../failure.js';
import type { ElementContext, ElementProcessor } from './element.js';
import { NO_FLOW_MATCHES } from './exclusive-gateway.js';

export const inclusiveGateway: ElementProcessor<InclusiveGateway, readonly SequenceFlow[]> = {
  evaluate: chooseFlows,
  afterActivated: (_context, flows) => ({ flows }),
};

/** Returns the flows to take. All conditions are evaluated before anything is written, so a failure leaves no flow taken. */
function chooseFlows(context: ElementContext<InclusiveGateway>): readonly SequenceFlow[] | Failure {
  const { element, processing, key } = context;
  const [first] = element.outgoing;
  if (first === undefined) return [];
  if (element.outgoing.length === 1 && first.condition === undefined) return [first];
  const chosen: SequenceFlow[] = [];
  for (const flow of element.outgoing) {
    if (flow === element.defaultFlow || flow.condition === undefined) continue;
    const fulfilled = evaluateBoolean(processing, flow.condition, key);
    if (isFailure(fulfilled)) return fulfilled;
    if (fulfilled) chosen.push(flow);
  }
  if (chosen.length > 0) return chosen;
  return element.defaultFlow === undefined
    ? new Failure('CONDITION_ERROR', NO_FLOW_MATCHES)
    : [element.defaultFlow];
}
