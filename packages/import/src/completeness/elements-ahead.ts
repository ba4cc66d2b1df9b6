/** The elements that a process instance may still activate, unless an operator modifies or migrates it. */
import type { FlowNode } from '@grevy/bpmn';
import type { ModelElement } from './element-needs.js';

/**
 * Returns the elements that can follow the active ones.
 * @param entered the elements that are about to be activated, which are included in the result
 */
export function elementsAhead(
  active: Iterable<ModelElement>,
  entered: Iterable<ModelElement>,
): ReadonlySet<ModelElement> {
  const ahead = new Set([...entered, ...[...active].flatMap(successorsOf)]);
  // The iteration of a set includes the items that are added meanwhile.
  for (const element of ahead) {
    for (const next of successorsOf(element)) ahead.add(next);
    if ('startEvents' in element) for (const next of element.startEvents) ahead.add(next);
  }
  return ahead;
}

function successorsOf(element: ModelElement): readonly FlowNode[] {
  if (element.elementType === 'PROCESS') {
    const compensations = element.elements.flatMap((each) =>
      'compensations' in each ? each.compensations : [],
    );
    return [...element.eventSubProcesses, ...compensations.map(({ handler }) => handler)];
  }
  return [
    ...element.outgoing.map(({ target }) => target),
    ...('boundaryEvents' in element ? element.boundaryEvents : []),
    ...('eventSubProcesses' in element ? element.eventSubProcesses : []),
    ...('innerActivity' in element ? [element.innerActivity] : []),
    ...('activatableElements' in element ? element.activatableElements.values() : []),
    ...('event' in element && 'target' in element.event ? [element.event.target] : []),
  ];
}
