/** Finds the execution listeners in a BPMN file (spec 30 §5.1). */
import type { XmlElement } from '@grevy/xml';
import { extensionOf, isZeebe } from './bpmn-document.js';

export const LISTENER_EVENT_TYPES = ['start', 'end', 'beforeAll', 'cancel'] as const;
export type ListenerEventType = (typeof LISTENER_EVENT_TYPES)[number];

/** The `zeebe:executionListener` elements of a BPMN element, in document order. */
export function executionListenersOf(element: XmlElement): readonly XmlElement[] {
  const list = extensionOf(element, 'executionListeners');
  return list?.children.filter((child) => isZeebe(child, 'executionListener')) ?? [];
}
