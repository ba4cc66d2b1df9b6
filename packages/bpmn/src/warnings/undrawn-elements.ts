/** Finds the elements that were added to the text of a drawn process, but not to its diagram. */
import { descendantsOf, type XmlDocument, type XmlElement } from '@grevy/xml';
import { FLOW_NODES } from '../document/element-kinds.js';
import { BPMN_NAMESPACE } from '../document/namespaces.js';

/** One list for each process or sub-process that is partly drawn. A scope without any diagram misleads nobody. */
export function undrawnElements({ root }: XmlDocument): readonly (readonly XmlElement[])[] {
  const elements = [...descendantsOf(root)];
  const drawnIds = new Set(
    elements
      .filter(({ localName }) => localName === 'BPMNShape' || localName === 'BPMNEdge')
      .map((element) => element.attribute('bpmnElement')?.split(':').at(-1)?.trim()),
  );
  return elements.flatMap(({ children }) => {
    const visible = children.filter(
      ({ namespace, localName }) =>
        namespace === BPMN_NAMESPACE && (FLOW_NODES.has(localName) || localName === 'sequenceFlow'),
    );
    const undrawn = visible.filter((element) => !drawnIds.has(element.attribute('id')));
    return undrawn.length > 0 && undrawn.length < visible.length ? [undrawn] : [];
  });
}
