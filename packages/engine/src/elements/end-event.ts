/** Implements end events: the event definition is executed, and then the token's path ends (spec 10 §4, spec 11 §11.15). */
import type { EndEvent } from '@grevy/bpmn';
import type { ElementProcessor } from './element.js';
import { throwCompensation } from './event-definitions/compensation.js';
import { throwError } from './event-definitions/error.js';
import { throwEscalation } from './event-definitions/escalation.js';
import { throwMessage, throwPublishedMessage } from './event-definitions/message.js';
import { throwSignal } from './event-definitions/signal.js';
import { terminateScope } from './event-definitions/terminate.js';

const none: ElementProcessor = { afterActivated: () => 'completeAtOnce' };

const BY_EVENT_TYPE: Readonly<Record<EndEvent['event']['type'], ElementProcessor>> = {
  NONE: none,
  MESSAGE: throwMessage,
  SIGNAL: throwSignal,
  COMPENSATION: throwCompensation,
  ESCALATION: throwEscalation,
  ERROR: throwError,
  TERMINATE: terminateScope,
};

export function endEvent({ event }: EndEvent): ElementProcessor {
  if (event.type !== 'MESSAGE' || event.job !== undefined) return BY_EVENT_TYPE[event.type];
  return event.publication === undefined ? none : throwPublishedMessage;
}
