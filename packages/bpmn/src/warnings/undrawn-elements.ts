/** Finds the BPMN elements that were added to the XML of a process but have no shape in its diagram. */
import { descendantsOf, type XmlElement } from '@grevy/xml';
import { FLOW_NODES } from '../document/element-kinds.js';
import { BPMN_LIMITS } from '../limits.js';

/**
 * Yields one warning for each process or sub-process that is only partly drawn. A scope without any diagram is not reported,
 * because it is not misleading.
 */
export function* undrawnElements(
  root: XmlElement,
  processes: readonly XmlElement[],
): Generator<{ readonly element: XmlElement; readonly text: string }> {
  const drawnIds = new Set(
    root.children
      .filter(({ localName }) => localName === 'BPMNDiagram')
      .flatMap(({ children }) => children.flatMap((plane) => plane.children))
      .map((drawn) => drawn.attribute('bpmnElement')?.split(':').at(-1)?.trim()),
  );
  if (drawnIds.size === 0) return;
  for (const { children } of processes.flatMap((process) => [...descendantsOf(process)])) {
    const drawable = children.filter(
      (child) =>
        (FLOW_NODES.has(child.localName) || child.localName === 'sequenceFlow') && child.attribute('id'),
    );
    const undrawn = drawable.filter((child) => !drawnIds.has(child.attribute('id')));
    const [element] = undrawn;
    if (element === undefined || undrawn.length === drawable.length) continue;
    const named = undrawn
      .slice(0, BPMN_LIMITS.maxNamedUndrawnElements)
      .map((each) => `'${each.attribute('id')}'`);
    const more = undrawn.length > named.length ? ` and ${undrawn.length - named.length} more` : '';
    yield {
      element,
      text: `the diagram does not show ${named.join(', ')}${more}: run "grevy layout" to complete it`,
    };
  }
}
