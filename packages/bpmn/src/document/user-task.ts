/** Finds the native user tasks and their listeners in a BPMN file (spec 31 §1). */
import type { XmlElement } from '@grevy/xml';
import type { TaskListenerEvent } from '../model/user-task.js';
import { extensionOf, isBpmn, isZeebe } from './bpmn-document.js';

/**
 * Maps the event types of task listeners to their canonical names. The aliases in the second half come from early versions of the
 * Modeler.
 */
const EVENTS = new Map<string | undefined, TaskListenerEvent>([
  ['creating', 'creating'],
  ['assigning', 'assigning'],
  ['updating', 'updating'],
  ['completing', 'completing'],
  ['canceling', 'canceling'],
  ['create', 'creating'],
  ['assignment', 'assigning'],
  ['update', 'updating'],
  ['complete', 'completing'],
  ['cancel', 'canceling'],
]);

export function isNativeUserTask(element: XmlElement | undefined): boolean {
  return (
    element !== undefined && isBpmn(element, 'userTask') && extensionOf(element, 'userTask') !== undefined
  );
}

/** The `zeebe:taskListener` elements of a task, in document order. */
export function taskListenersOf(task: XmlElement): readonly XmlElement[] {
  return extensionOf(task, 'taskListeners')?.children.filter((child) => isZeebe(child, 'taskListener')) ?? [];
}

/** Returns the event of a task listener, or undefined if its event type is unknown. */
export function eventOfTaskListener(listener: XmlElement): TaskListenerEvent | undefined {
  return EVENTS.get(listener.attribute('eventType'));
}
