/**
 * Enlarges a container or opens a gap, as the space tool of a BPMN modeler does. This is the only step of the layout that moves
 * existing shapes.
 */
import type { XmlElement } from '@grevy/xml';
import {
  type Axis,
  type Box,
  centreOf,
  contains,
  endOf,
  EXTENT,
  overlaps,
  padded,
  type Point,
  segmentsOf,
  shifted,
} from './geometry.js';
import { isObstacle, moveShape, type Plane, type Shape } from './plane.js';

/** The tolerance for comparing borders, because those of a pool and of its lanes often differ by rounding. */
const TOLERANCE = 2;
const CLEARANCE = 20;

/**
 * Enlarges a container by moving its right or lower border, together with the shapes beyond it.
 * @param fixed lanes that end at this border and must keep their size
 */
export function makeSpace(
  plane: Plane,
  container: Shape,
  axis: Axis,
  distance: number,
  fixed: readonly XmlElement[] = [],
): void {
  if (distance <= 0) return;
  const line = endOf(container.box, axis) - TOLERANCE;
  shiftBeyond(plane, { axis, line, distance }, affectedRegion(plane, container, axis, distance), fixed);
}

/** Opens a gap to the right of `x`. All pools grow together, so that their message flows stay straight. */
export function insertColumn(plane: Plane, container: Shape | undefined, x: number, distance: number): void {
  const region =
    container && isObstacle(container) ? affectedRegion(plane, container, 'x', distance) : undefined;
  shiftBeyond(plane, { axis: 'x', line: x + TOLERANCE, distance }, region, []);
}

function shiftBeyond(
  plane: Plane,
  { axis, line, distance }: { readonly axis: Axis; readonly line: number; readonly distance: number },
  region: Box | undefined,
  fixed: readonly XmlElement[],
): void {
  plane.graph.throwIfCancelled();
  const isBeyond = (point: Point) => point[axis] > line;
  const effectOn = ({ element, box, isContainer }: Shape): 'moves' | 'grows' | undefined => {
    const host = plane.shapeOf(plane.graph.hosts.get(element));
    if (host !== undefined) {
      const effect = effectOn(host);
      if (effect !== 'grows') return effect;
      return endOf(box, axis) > line ? 'moves' : undefined;
    }
    if (fixed.includes(element) || (region !== undefined && !contains(region, box))) return undefined;
    if (isBeyond(isContainer ? box : centreOf(box))) return 'moves';
    return isContainer && endOf(box, axis) > line ? 'grows' : undefined;
  };
  const effects = new Map([...plane.shapes.values()].map((shape) => [shape.element, effectOn(shape)]));
  for (const shape of plane.shapes.values()) {
    const effect = effects.get(shape.element);
    if (effect === 'moves') moveShape(shape, axis, distance);
    if (effect === 'grows') shape.box = { ...shape.box, [EXTENT[axis]]: shape.box[EXTENT[axis]] + distance };
  }
  for (const edge of plane.edges.values()) {
    const { source, target } = plane.graph.connections.get(edge.element) ?? {};
    const ends = [source, target].map((end) => end && effects.get(end));
    if (ends.every((effect) => effect === undefined)) continue;
    const staysDocked = [edge.points[0], edge.points.at(-1)].every(
      (point, end) => ends[end] === 'grows' || (point && isBeyond(point)) === (ends[end] === 'moves'),
    );
    if (!staysDocked) plane.edges.delete(edge.element);
    edge.points = edge.points.map((point) => (isBeyond(point) ? shifted(point, axis, distance) : point));
    if (edge.label && isBeyond(centreOf(edge.label))) edge.label = shifted(edge.label, axis, distance);
  }
}

/**
 * Returns the area within which shapes must move when a container grows: the innermost surrounding sub-process or pool that has
 * room to grow without touching a neighbour. Returns undefined if the whole diagram is affected.
 */
function affectedRegion(plane: Plane, container: Shape, axis: Axis, distance: number): Box | undefined {
  const shapes = [...plane.shapes.values()];
  const parallelLines = [...plane.edges.values()]
    .flatMap(({ points }) => segmentsOf(points))
    .filter((segment) => segment[EXTENT[axis]] === 0);
  for (let scope: XmlElement | undefined = container.element; scope !== undefined; scope = scope.parent) {
    const outer = plane.containerOf(scope)?.box;
    if (outer === undefined || scope.localName === 'lane') continue;
    const strip = { ...outer, [axis]: endOf(outer, axis) + TOLERANCE, [EXTENT[axis]]: distance + CLEARANCE };
    const isInTheWay = ({ element, box }: Shape) =>
      overlaps(box, strip) &&
      !(contains(box, strip) && contains(box, outer)) &&
      plane.graph.hosts.get(element) !== scope;
    if (!shapes.some(isInTheWay) && !parallelLines.some((segment) => overlaps(segment, strip)))
      return padded(outer, CLEARANCE);
  }
  return undefined;
}
