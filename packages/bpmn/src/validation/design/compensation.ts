/** Compensation events and handlers (spec 30 §1.1). */
import type { XmlElement } from '@grevy/xml';
import {
  booleanOf,
  idOf,
  isBpmn,
  isEventSubProcess,
  type BpmnDocument,
} from '../../document/bpmn-document.js';
import {
  compensationHandlerOf,
  isCompensationEvent,
  referencedActivity,
} from '../../document/compensation.js';
import { SUB_PROCESSES, THROW_EVENTS } from '../../document/element-kinds.js';
import { isMadeFor } from '../../document/platform-version.js';
import type { Rule } from '../rule.js';
import { unsupportedDefinitionRule } from './event-definitions.js';

export const compensationDefinitionRule: Rule = function* (definition, document) {
  const event = definition.parent;
  if (event === undefined || isBpmn(event, 'boundaryEvent')) return;
  if (!THROW_EVENTS.has(event.localName)) {
    yield* unsupportedDefinitionRule(definition, document);
    return;
  }
  if (!booleanOf(definition, 'waitForCompletion', true)) {
    const kind = isBpmn(event, 'endEvent') ? 'end event' : 'intermediate throwing event';
    yield `A compensation ${kind} waitForCompletion attribute must be true or not present`;
  }
  const reference = definition.attribute('activityRef')?.trim();
  if (!reference) return;
  const problem = problemOfActivity(referencedActivity(definition, 'activityRef', document), event, document);
  if (problem !== undefined) yield `The referenced compensation activity '${reference}' ${problem}`;
};

function problemOfActivity(
  activity: XmlElement | undefined,
  thrower: XmlElement,
  document: BpmnDocument,
): string | undefined {
  if (activity === undefined) return "doesn't exist";
  const isSubProcess = SUB_PROCESSES.has(activity.localName) && !isEventSubProcess(activity);
  if (!isSubProcess && !document.boundaryEventsOf(activity).some(isCompensationEvent)) {
    return 'must have either a compensation boundary event or be a subprocess';
  }
  const scope = thrower.parent;
  const isVisible =
    activity.parent === scope ||
    (scope !== undefined && isEventSubProcess(scope) && activity.parent === scope.parent);
  return isVisible ? undefined : 'must be in the same scope as the compensation throw event';
}

export const compensationBoundaryEventRule: Rule = function* (event, document) {
  if (!isCompensationEvent(event)) return;
  const handler = compensationHandlerOf(event, document);
  if (handler === undefined || document.outgoingOf(event).length > 0) {
    yield 'Compensation boundary events must have a compensation association and no outgoing sequence flows';
  }
  // A handler that is marked `isForCompensation` is checked by `compensationHandlerRule` instead.
  if (handler === undefined || isMarked(handler, document)) return;
  for (const violation of handlerViolations(handler, document))
    yield `${violation}: '${idOf(handler) ?? ''}'`;
};

export const compensationHandlerRule: Rule = function* (activity, document) {
  if (isMarked(activity, document)) yield* handlerViolations(activity, document);
};

/**
 * Whether an activity is marked `isForCompensation`. Versions before 8.5 ignored that attribute, so it does not count in their
 * models.
 */
function isMarked(activity: XmlElement, document: BpmnDocument): boolean {
  return booleanOf(activity, 'isForCompensation', false) && isMadeFor(document, '8.5');
}

function* handlerViolations(handler: XmlElement, document: BpmnDocument): Generator<string> {
  const expectation = 'A compensation handler should have no';
  if (document.lastFlowTo(handler) !== undefined) yield `${expectation} incoming sequence flows`;
  if (document.outgoingOf(handler).length > 0) yield `${expectation} outgoing sequence flows`;
  if (document.boundaryEventsOf(handler).length > 0) yield `${expectation} boundary events`;
}

export const compensationStartRule: Rule = function* (startEvent) {
  const scope = startEvent.parent;
  if (!isCompensationEvent(startEvent) || scope?.parent === undefined || !isEventSubProcess(scope)) return;
  if (isBpmn(scope.parent, 'process'))
    yield 'A compensation event subprocess is not allowed on the process level';
};
