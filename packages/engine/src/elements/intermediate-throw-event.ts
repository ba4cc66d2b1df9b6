/** Intermediate throw event: does what its event definition says, then the token goes on (spec 10 §4, spec 11 §11.15). */
import type { IntermediateThrowEvent } from '@grevy/bpmn';
import type { ElementProcessor } from './element.js';
import { throwCompensation } from './event-definitions/compensation.js';
import { throwEscalation } from './event-definitions/escalation.js';
import { throwLink } from './event-definitions/link.js';
import { throwMessage, throwPublishedMessage } from './event-definitions/message.js';
import { throwSignal } from './event-definitions/signal.js';

function withDefinition(definition: ElementProcessor): ElementProcessor {
  return { ...definition, resolvesIncidentLast: true };
}

const none = withDefinition({ afterActivated: () => 'complete' });
const publishing = withDefinition(throwPublishedMessage);

const BY_EVENT_TYPE: Readonly<Record<IntermediateThrowEvent['event']['type'], ElementProcessor>> = {
  NONE: none,
  MESSAGE: withDefinition(throwMessage),
  SIGNAL: withDefinition(throwSignal),
  COMPENSATION: withDefinition(throwCompensation),
  ESCALATION: withDefinition(throwEscalation),
  LINK: withDefinition(throwLink),
  // Only end events can throw these two types. Zeebe 8.3 accepts them on intermediate events, and lets the token pass through.
  ERROR: none,
  TERMINATE: none,
};

export function intermediateThrowEvent({ event }: IntermediateThrowEvent): ElementProcessor {
  if (event.type !== 'MESSAGE' || event.job !== undefined) return BY_EVENT_TYPE[event.type];
  return event.publication === undefined ? none : publishing;
}
