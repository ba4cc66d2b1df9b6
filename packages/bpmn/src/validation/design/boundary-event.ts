/** Validates a boundary event: the element that it is attached to, its flows and its single definition. */
import { referencedActivity } from '../../document/compensation.js';
import { SUB_PROCESSES } from '../../document/element-kinds.js';
import { eventDefinitionsOf, isBpmn } from '../../document/bpmn-document.js';
import type { Rule } from '../rule.js';
import { interruption } from './interruption.js';

const SUPPORTED: ReadonlySet<string> = new Set([
  'timerEventDefinition',
  'messageEventDefinition',
  'errorEventDefinition',
  'signalEventDefinition',
  'conditionalEventDefinition',
  'escalationEventDefinition',
  'compensateEventDefinition',
]);

export const boundaryEventRule: Rule = function* (event, document) {
  const attachedTo = referencedActivity(event, 'attachedToRef', document)?.localName;
  if (attachedTo === undefined) yield 'Must be attached to an activity';
  if (document.incomingOf(event).length > 0) yield 'Cannot have incoming sequence flows';
  const definitions = eventDefinitionsOf(event);
  if (definitions.length !== 1) yield 'Must have exactly one event definition';
  if (definitions.some(({ localName }) => !SUPPORTED.has(localName))) {
    yield 'Boundary events must be one of: timer, message, error, signal, escalation, conditional';
  }
  yield* interruption(event, definitions);
  const isEscalation = definitions.some((definition) => isBpmn(definition, 'escalationEventDefinition'));
  if (isEscalation && attachedTo !== undefined && !mayEscalate(attachedTo)) {
    yield 'An escalation boundary event should only be attached to a subprocess, or a call activity.';
  }
};

function mayEscalate(activity: string): boolean {
  return SUB_PROCESSES.has(activity) || activity === 'callActivity';
}
