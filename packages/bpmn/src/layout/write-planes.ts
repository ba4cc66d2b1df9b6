/**
 * Writes a computed layout into the diagram section of a BPMN file, changing only what differs. A shape that moves keeps its ID
 * and its colours.
 */
import type { XmlElement } from '@grevy/xml';
import type { NewElement, XmlEditor } from '@grevy/xml/editor';
import type { Box, Point } from './geometry.js';
import { childrenNamed, isSubProcess, type ModelGraph } from './model-graph.js';
import type { Edge, Plane, Shape } from './plane.js';
import type { Drawing } from './read-planes.js';

const BPMNDI = { prefix: 'bpmndi', uri: 'http://www.omg.org/spec/BPMN/20100524/DI' };
const DC = { prefix: 'dc', uri: 'http://www.omg.org/spec/DD/20100524/DC' };
const DI = { prefix: 'di', uri: 'http://www.omg.org/spec/DD/20100524/DI' };

/** The ids of the elements whose shapes or edges have changed. */
export type DiagramChanges = Readonly<Record<'added' | 'adjusted' | 'removed', string[]>>;

const idOf = (element: XmlElement): string => element.attribute('id') ?? '';

export function writePlanes(
  editor: XmlEditor,
  graph: ModelGraph,
  { planes, obsolete }: Drawing,
): DiagramChanges {
  const changes: DiagramChanges = { added: [], adjusted: [], removed: [] };
  const newIds = new Set<string>();
  const newId = (element: XmlElement, suffix: string) => {
    let id = `${idOf(element)}_${suffix}`;
    for (let count = 2; graph.byId.has(id) || newIds.has(id); count++)
      id = `${idOf(element)}_${suffix}${count}`;
    newIds.add(id);
    return id;
  };
  const remove = (stored: XmlElement) => {
    editor.remove(stored);
    changes.removed.push(stored.attribute('bpmnElement') ?? idOf(stored));
  };
  obsolete.forEach(remove);
  for (const plane of planes) {
    const { root, storedPlane, shapes, edges } = plane;
    for (const [element, stored] of plane.stored) {
      const drawn = shapes.get(element) ?? edges.get(element);
      if (drawn === undefined) remove(stored);
      else if (update(editor, stored, drawn)) changes.adjusted.push(idOf(element));
    }
    const children = addedTo(plane).map((drawn) => {
      changes.added.push(idOf(drawn.element));
      return newElement(drawn, newId(drawn.element, 'di'));
    });
    if (storedPlane === undefined) {
      const content = bpmndi('BPMNPlane', { id: newId(root, 'plane'), bpmnElement: idOf(root) }, children);
      const previous = graph.root.children.findLast(({ localName }) => localName !== 'relationship');
      editor.insert(graph.root, previous, [bpmndi('BPMNDiagram', { id: newId(root, 'diagram') }, [content])]);
      continue;
    }
    editor.insert(storedPlane, storedPlane.children.at(-1), children);
    if (graph.referenced(storedPlane, 'bpmnElement') === root) continue;
    editor.setAttribute(storedPlane, 'bpmnElement', idOf(root));
    changes.adjusted.push(idOf(root));
  }
  return changes;
}

function addedTo({ shapes, edges, stored }: Plane): readonly (Shape | Edge)[] {
  return [...shapes.values(), ...edges.values()].filter(({ element }) => !stored.has(element));
}

function bpmndi(
  localName: string,
  attributes: Record<string, string>,
  children: readonly NewElement[],
): NewElement {
  return { namespace: BPMNDI, localName, attributes, children };
}

function newElement(drawn: Shape | Edge, id: string): NewElement {
  const attributes = { id, bpmnElement: idOf(drawn.element), ...markersOf(drawn) };
  return bpmndi('box' in drawn ? 'BPMNShape' : 'BPMNEdge', attributes, geometryOf(drawn));
}

function markersOf(drawn: Shape | Edge): Record<string, string> {
  if (!('box' in drawn)) return {};
  if (isSubProcess(drawn.element)) return { isExpanded: String(drawn.isContainer) };
  if (drawn.isContainer) return { isHorizontal: String(drawn.isVertical !== true) };
  return drawn.element.localName === 'exclusiveGateway' ? { isMarkerVisible: 'true' } : {};
}

function geometryOf(drawn: Shape | Edge): readonly NewElement[] {
  const bounds = ({ x, y, width, height }: Box) => ({
    namespace: DC,
    localName: 'Bounds',
    attributes: { x, y, width, height },
  });
  const waypoint = ({ x, y }: Point) => ({ namespace: DI, localName: 'waypoint', attributes: { x, y } });
  return [
    ...('box' in drawn ? [bounds(drawn.box)] : drawn.points.map(waypoint)),
    ...(drawn.label === undefined ? [] : [bpmndi('BPMNLabel', {}, [bounds(drawn.label)])]),
  ];
}

/** Updates a stored shape or edge to the drawn geometry, and returns whether anything has changed. */
function update(editor: XmlEditor, stored: XmlElement, drawn: Shape | Edge): boolean {
  const parts = childrenNamed(stored, 'box' in drawn ? 'Bounds' : 'waypoint');
  const labels = childrenNamed(stored, 'BPMNLabel');
  if (drawn.isNew) {
    for (const part of [...parts, ...labels]) editor.remove(part);
    editor.insert(stored, stored.children.at(-1), geometryOf(drawn));
    // The edge's optional references are removed, because they would still name the shapes at its old ends.
    const attributes = { sourceElement: undefined, targetElement: undefined, ...markersOf(drawn) };
    for (const [name, value] of Object.entries(attributes)) editor.setAttribute(stored, name, value);
    return true;
  }
  let hasChanged = false;
  const assign = (part: XmlElement, values: Point | undefined) => {
    for (const [name, value] of Object.entries<number>(values ?? {})) {
      if (Object.is(Number(part.attribute(name)), value)) continue;
      editor.setAttribute(part, name, value);
      hasChanged = true;
    }
  };
  parts.forEach((part, index) => assign(part, 'box' in drawn ? drawn.box : drawn.points[index]));
  const labelBounds = labels.flatMap((label) => childrenNamed(label, 'Bounds'));
  for (const bounds of labelBounds) assign(bounds, drawn.label);
  if (drawn.label === undefined || labelBounds.length > 0) return hasChanged;
  // The label was moved from its default position, so it needs explicit bounds.
  for (const label of labels) editor.remove(label);
  editor.insert(stored, stored.children.at(-1), geometryOf(drawn).slice(-1));
  return true;
}
