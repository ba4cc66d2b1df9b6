/** Validates the targets of an event-based gateway's outgoing flows. */
import { eventDefinitionsOf, idOf, isBpmn } from '../../document/bpmn-document.js';
import type { Rule } from '../rule.js';
import {
  duplicateConditions,
  duplicateMessageNames,
  duplicateSignalNames,
} from './catch-event-duplicates.js';

const CATCHABLE: ReadonlySet<string> = new Set([
  'messageEventDefinition',
  'timerEventDefinition',
  'signalEventDefinition',
  'conditionalEventDefinition',
]);

export const eventBasedGatewayRule: Rule = function* (gateway, document) {
  const outgoing = document.outgoingOf(gateway);
  const targets = outgoing.map((flow) => document.element(flow.attribute('targetRef')?.trim() ?? ''));
  const events = targets.filter((target) => target !== undefined);
  yield* duplicateMessageNames(events, document);
  yield* duplicateSignalNames(events, document);
  yield* duplicateConditions(events);
  if (outgoing.length < 2) {
    const unlisted = document.flowsFrom(gateway).filter((flow) => !outgoing.includes(flow));
    const children = unlisted.map((flow) => `<outgoing>${idOf(flow) ?? ''}</outgoing>`).join('');
    const cause =
      children &&
      ` Only the flows that its <outgoing> elements list are counted. Add ${children} to the gateway.`;
    yield `Event-based gateway must have at least 2 outgoing sequence flows.${cause}`;
  }
  const isCatchable = events.every(
    (event) =>
      isBpmn(event, 'intermediateCatchEvent') &&
      eventDefinitionsOf(event).length > 0 &&
      eventDefinitionsOf(event).every(({ localName }) => CATCHABLE.has(localName)),
  );
  if (!isCatchable) {
    yield 'Event-based gateway must not have an outgoing sequence flow to other elements than message/timer/signal/conditional intermediate catch events.';
  }
  const hasOtherIncoming = events.some((event) =>
    document.incomingOf(event).some((flow) => flow.attribute('sourceRef')?.trim() !== idOf(gateway)),
  );
  if (hasOtherIncoming) {
    yield 'Target elements of an event gateway must not have any additional incoming sequence flows other than that from the event gateway.';
  }
};
