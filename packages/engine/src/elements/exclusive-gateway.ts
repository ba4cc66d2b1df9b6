/** Exclusive gateway: tests its flows from the last in the file to the first, and takes the default flow if no condition is true (spec 10 §4.3). */
import type { ExclusiveGateway, SequenceFlow } from '@grevy/bpmn';
import type { ElementProcessor } from './element.js';
import { chooseFlows } from './gateway-flows.js';

export const exclusiveGateway: ElementProcessor<ExclusiveGateway, readonly SequenceFlow[]> = {
  evaluate: chooseFlows,
  afterActivated: (_context, flows) => ({ flows }),
};
