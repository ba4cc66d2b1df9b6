/**
 * Finds catch events that cannot be distinguished and have the same owner: an activity's boundary, a scope's event sub-processes,
 * or an event-based gateway.
 */
import type { XmlElement } from '@grevy/xml';
import { eventDefinitionsOf, isBpmn, type BpmnDocument } from '../../document/bpmn-document.js';
import { conditionOf } from '../../document/conditional-events.js';
import { duplicatesOf } from '../duplicates.js';

export function duplicateMessageNames(
  events: readonly XmlElement[],
  document: BpmnDocument,
): Iterable<string> {
  return duplicateNamesOf(messagesOf(events, document));
}

/**
 * Reports different messages with the same name among a process's start events. Another rule reports a single message that is
 * used twice.
 */
export function messagesOfOneName(events: readonly XmlElement[], document: BpmnDocument): Iterable<string> {
  return duplicateNamesOf([...new Set(messagesOf(events, document))]);
}

function messagesOf(
  events: readonly XmlElement[],
  document: BpmnDocument,
): readonly (XmlElement | undefined)[] {
  return definitionsOf(events, 'messageEventDefinition').map((definition) =>
    document.reference(definition, 'messageRef', 'message'),
  );
}

function* duplicateNamesOf(messages: readonly (XmlElement | undefined)[]): Generator<string> {
  for (const name of duplicatesOf(messages.map((message) => message?.attribute('name')))) {
    yield `Multiple message event definitions with the same name '${name}' are not allowed.`;
  }
}

export function* duplicateSignalNames(
  events: readonly XmlElement[],
  document: BpmnDocument,
): Generator<string> {
  const names = definitionsOf(events, 'signalEventDefinition').map((definition) =>
    document.reference(definition, 'signalRef', 'signal')?.attribute('name'),
  );
  for (const name of duplicatesOf(names)) {
    yield `Multiple signal event definitions with the same name '${name}' are not allowed.`;
  }
}

export function* duplicateConditions(events: readonly XmlElement[]): Generator<string> {
  const conditions = definitionsOf(events, 'conditionalEventDefinition').map(conditionOf);
  for (const condition of duplicatesOf(conditions.filter((text) => text !== ''))) {
    yield `Multiple conditional event definitions with the same condition expression '${condition}' are not allowed.`;
  }
}

/** Checks the catch events of one activity or scope for equal message names, signal names, error codes and escalation codes. */
export function* duplicateTriggers(events: readonly XmlElement[], document: BpmnDocument): Generator<string> {
  yield* duplicateMessageNames(events, document);
  yield* duplicateSignalNames(events, document);
  yield* duplicateCodes('error', events, document);
  yield* duplicateCodes('escalation', events, document);
}

function* duplicateCodes(
  kind: 'error' | 'escalation',
  events: readonly XmlElement[],
  document: BpmnDocument,
): Generator<string> {
  const referenced = definitionsOf(events, `${kind}EventDefinition`).map((definition) =>
    document.reference(definition, `${kind}Ref`, kind),
  );
  for (const code of duplicatesOf(referenced.map((element) => element?.attribute(`${kind}Code`)))) {
    yield `Multiple ${kind} catch events with the same ${kind} code '${code}' are not supported on the same scope.`;
  }
  if (hasSeveralCatchAll(referenced, `${kind}Code`)) {
    yield `The same scope can not contain more than one ${kind} catch event without ${kind} code. An ${kind} catch event without ${kind} code catches all ${kind}s.`;
  }
}

/**
 * Whether a scope has too many catch-all error or escalation events. As in Zeebe, it may have one event that refers to no error
 * or escalation, and one that refers to an error or escalation without a code.
 */
function hasSeveralCatchAll(referenced: readonly (XmlElement | undefined)[], code: string): boolean {
  const withoutReference = referenced.filter((element) => element === undefined);
  const withoutCode = referenced.filter(
    (element) => element?.attribute(code) === undefined && element !== undefined,
  );
  return withoutReference.length > 1 || withoutCode.length > 1;
}

function definitionsOf(events: readonly XmlElement[], type: string): readonly XmlElement[] {
  return events.flatMap(eventDefinitionsOf).filter((definition) => isBpmn(definition, type));
}
