/** Intermediate catch event: subscribes to its event and waits until that comes (spec 11 §11.10). */
import type { IntermediateCatchEvent } from '@grevy/bpmn';
import type { ElementProcessor } from './element.js';

const waiting: ElementProcessor = { subscribes: 'onActivation', afterActivated: () => 'wait' };
const passing: ElementProcessor = { afterActivated: () => 'complete' };

/**
 * Returns the processor of an intermediate catch event. A link event completes without waiting (spec 11 §11.13). So does an event
 * behind an event-based gateway, because the gateway has already waited for it.
 */
export function intermediateCatchEvent(element: IntermediateCatchEvent): ElementProcessor {
  return element.event.type === 'LINK' || isReachedOnlyByGateway(element) ? passing : waiting;
}

function isReachedOnlyByGateway({ isBehindEventBasedGateway, incoming }: IntermediateCatchEvent): boolean {
  return (
    isBehindEventBasedGateway && incoming.every(({ source }) => source.elementType === 'EVENT_BASED_GATEWAY')
  );
}
