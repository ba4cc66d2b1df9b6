/** Reads how a BPMN file models compensation (spec 30 §1.1). */
import type { XmlElement } from '@grevy/xml';
import { childOf, isEventSubProcess, type BpmnDocument } from './bpmn-document.js';
import { ACTIVITIES } from './element-kinds.js';

export function isCompensationEvent(event: XmlElement): boolean {
  return childOf(event, 'compensateEventDefinition') !== undefined;
}

/**
 * Returns the first activity that is associated with a boundary event. Other associations, such as to text annotations, are
 * skipped.
 */
export function compensationHandlerOf(
  boundaryEvent: XmlElement,
  document: BpmnDocument,
): XmlElement | undefined {
  return document
    .associationsFrom(boundaryEvent)
    .map((association) => referencedActivity(association, 'targetRef', document))
    .find((activity) => activity !== undefined && !isEventSubProcess(activity));
}

export function referencedActivity(
  element: XmlElement,
  attribute: string,
  document: BpmnDocument,
): XmlElement | undefined {
  for (const type of ACTIVITIES) {
    const activity = document.reference(element, attribute, type);
    if (activity !== undefined) return activity;
  }
  return undefined;
}
