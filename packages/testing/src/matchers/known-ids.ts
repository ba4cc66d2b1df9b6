/** Rejects unknown ids in assertions, including negated ones. Otherwise "has not passed 'notfiy'" would always succeed. */
import { AssertionError } from 'node:assert';
import type { ProcessInstance } from '../process/process-instance.js';

/**
 * Checks that each id belongs to the process, or to one of its elements or sequence flows.
 * @throws AssertionError if an id is unknown
 */
export function requireElements({ definition, processId }: ProcessInstance, ids: readonly string[]): void {
  const unknown = ids.find((id) => id !== processId && !definition.elementsById.has(id));
  if (unknown === undefined) return;
  throw new AssertionError({ message: `The process '${processId}' has no element '${unknown}'.` });
}

/**
 * Checks that the element is in the process, or in a process that the instance has called.
 * @throws AssertionError if the id is unknown
 */
export function requireElementOrCalled(instance: ProcessInstance, id: string): void {
  const isBelow = ({ called }: ProcessInstance): boolean =>
    called.some((child) => child.processId === id || child.definition.elementsById.has(id) || isBelow(child));
  if (!isBelow(instance)) requireElements(instance, [id]);
}

/**
 * Checks that the process is deployed, or that a call activity names it.
 * @throws AssertionError if the id is unknown
 */
export function requireProcess(instance: ProcessInstance, id: string): void {
  if (instance.deployedProcessIds.includes(id)) return;
  const isNamed = instance.definition.elements.some(
    (element) => 'processId' in element && element.processId.text === id,
  );
  if (isNamed) return;
  throw new AssertionError({
    message: `No process '${id}' is deployed, and no call activity of '${instance.processId}' names it.`,
  });
}
