/** Reads the diagrams of a file, without the shapes and edges that contradict the model. */
import type { XmlElement } from '@grevy/xml';
import { type Box, boxAt, contains, overlaps, padded, type Point, segmentsOf } from './geometry.js';
import { childrenNamed, isFlowNode, isInside, isSubProcess, type ModelGraph } from './model-graph.js';
import { isObstacle, Plane, type Shape } from './plane.js';

export interface Drawing {
  readonly planes: Plane[];
  /** The diagrams, shapes and edges of elements that the model no longer has. */
  readonly obsolete: readonly XmlElement[];
}

/**
 * The distance within which an edge still counts as attached to a shape, because some modelling tools end an edge a little short.
 */
const DOCKING_TOLERANCE = 15;

export function readPlanes(graph: ModelGraph): Drawing {
  const planes: Plane[] = [];
  const obsolete: XmlElement[] = [];
  const stored = childrenNamed(graph.root, 'BPMNDiagram').flatMap((each) => childrenNamed(each, 'BPMNPlane'));
  const roots = new Set(stored.map((plane) => graph.referenced(plane, 'bpmnElement')));
  const hasImports = childrenNamed(graph.root, 'import').length > 0;
  const isImported = (each: XmlElement) =>
    hasImports && each.attribute('bpmnElement')?.includes(':') === true;
  for (const storedPlane of stored) {
    const root = rootOf(graph, storedPlane, roots);
    if (root === undefined) {
      if (!isImported(storedPlane)) obsolete.push(storedPlane.parent ?? storedPlane);
      continue;
    }
    roots.add(root);
    const plane = new Plane(graph, root, storedPlane);
    planes.push(plane);
    for (const child of storedPlane.children) {
      if (child.attribute('bpmnElement') === undefined) continue;
      if (!read(plane, child) && !isImported(child)) obsolete.push(child);
    }
  }
  for (const plane of planes) {
    const subProcesses = [...plane.shapes.values()].filter((each) => each.isContainer && isObstacle(each));
    for (const shape of plane.shapes.values())
      if (isMisplaced(plane, shape, subProcesses, roots)) plane.erase(shape.element);
    eraseOutdatedEdges(plane);
  }
  return { planes, obsolete };
}

/**
 * Returns the process, collaboration or sub-process that a diagram plane shows. The process is found even if its ID has changed,
 * or if it was moved into or out of a pool.
 */
function rootOf(
  graph: ModelGraph,
  plane: XmlElement,
  taken: ReadonlySet<XmlElement | undefined>,
): XmlElement | undefined {
  const named = graph.referenced(plane, 'bpmnElement');
  // The plane is obsolete if its collapsed sub-process has been changed into a task.
  if (named !== undefined && /task$/i.test(named.localName)) return undefined;
  const shown = plane.children.flatMap((child) => graph.referenced(child, 'bpmnElement') ?? []);
  const scopes = new Set(shown.filter(isFlowNode).map(({ parent }) => parent));
  const root = named ?? [...scopes].find((scope) => !scopes.has(scope?.parent));
  const collaboration = root && graph.pools.get(root)?.parent;
  if (collaboration !== undefined && !taken.has(collaboration)) return collaboration;
  const isDeleted = named === undefined && plane.attribute('bpmnElement') !== undefined;
  return isDeleted && taken.has(collaboration ?? root) ? undefined : root;
}

/**
 * Reads a stored shape or edge into the plane.
 * @returns false if it shows no element of the model
 */
function read(plane: Plane, stored: XmlElement): boolean {
  const element = plane.graph.referenced(stored, 'bpmnElement');
  if (element === undefined) return false;
  if (plane.stored.has(element)) return true;
  const label = boxIn(childrenNamed(stored, 'BPMNLabel')[0]);
  if (stored.localName === 'BPMNEdge') {
    if (isFlowNode(element)) return false;
    const points = childrenNamed(stored, 'waypoint').map(pointOf);
    plane.edges.set(element, { element, points, label, isNew: false });
  } else {
    const box = boxIn(stored);
    if (box === undefined || plane.graph.connections.has(element)) return false;
    const isContainer = isSubProcess(element)
      ? /^(true|1)$/.test(stored.attribute('isExpanded') ?? '')
      : /^(participant|lane|group)$/.test(element.localName);
    const isVertical = stored.attribute('isHorizontal') === 'false';
    plane.shapes.set(element, { element, box, isContainer, isVertical, isNew: false, label });
  }
  plane.stored.set(element, stored);
  return true;
}

function pointOf(element: XmlElement): Point {
  return { x: Number(element.attribute('x')), y: Number(element.attribute('y')) };
}

function boxIn(parent: XmlElement | undefined): Box | undefined {
  const bounds = parent && childrenNamed(parent, 'Bounds')[0];
  if (bounds === undefined) return undefined;
  const [width, height] = [Number(bounds.attribute('width')), Number(bounds.attribute('height'))];
  const box = { ...pointOf(bounds), width, height };
  return Object.values(box).every(Number.isFinite) ? box : undefined;
}

/** Whether the model has moved a flow node to another sub-process or pool, or a boundary event to another activity. */
function isMisplaced(
  plane: Plane,
  { element, box }: Shape,
  subProcesses: readonly Shape[],
  roots: ReadonlySet<XmlElement | undefined>,
): boolean {
  const { parent } = element;
  if (parent === undefined || !isFlowNode(element) || element === plane.root) return false;
  if (isSubProcess(plane.root) && !isInside(element, plane.root)) return true;
  const host = plane.graph.hosts.get(element);
  if (host !== undefined) {
    const hostBox = plane.shapes.get(host)?.box;
    return hostBox === undefined || !overlaps(padded(hostBox, DOCKING_TOLERANCE), box);
  }
  const container = plane.containerOf(parent);
  const hasOtherPlane = isSubProcess(parent) && parent !== plane.root && roots.has(parent);
  if (container === undefined ? hasOtherPlane : !overlaps(container.box, box)) return true;
  return subProcesses.some(
    (other) => other.element !== element && other.element.parent === parent && contains(other.box, box),
  );
}

/**
 * Erases the edges that need a new route: those that do not reach their source or target, and those that run through a new shape.
 */
export function eraseOutdatedEdges(plane: Plane): void {
  const added = [...plane.shapes.values()].filter(({ isNew, isContainer }) => isNew && !isContainer);
  for (const { element, points } of plane.edges.values()) {
    const connection = plane.graph.connections.get(element);
    if (connection === undefined) continue;
    const misses = (end: XmlElement, point: Point | undefined) => {
      const box = plane.shapes.get(end)?.box;
      if (box === undefined) return element.localName === 'sequenceFlow';
      return point === undefined || !contains(padded(box, DOCKING_TOLERANCE), boxAt(point));
    };
    plane.graph.throwIfCancelled();
    const isCovered = segmentsOf(points).some((segment) => added.some(({ box }) => overlaps(box, segment)));
    if (isCovered || misses(connection.source, points[0]) || misses(connection.target, points.at(-1)))
      plane.edges.delete(element);
  }
}
