/**
 * Inclusive gateway: takes every outgoing flow whose condition is true, else the default flow (spec 10 §4.4).
 * Whether a join may fire is decided before its activation (behaviours/tokens/inclusive-join.ts).
 */
import type { InclusiveGateway, SequenceFlow } from '@grevy/bpmn';
import type { ElementProcessor } from './element.js';
import { chooseFlows } from './gateway-flows.js';

export const inclusiveGateway: ElementProcessor<InclusiveGateway, readonly SequenceFlow[]> = {
  evaluate: chooseFlows,
  afterActivated: (_context, flows) => ({ flows }),
};
