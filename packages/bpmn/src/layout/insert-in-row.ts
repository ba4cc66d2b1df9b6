/** Makes room for new shapes between two drawn ones, by moving the rest of the diagram to the right. */
import { type Box, contains, endOf, overlaps, padded, segmentsOf } from './geometry.js';
import { insertColumn } from './make-space.js';
import { isInside } from './model-graph.js';
import { isObstacle, type Plane, type Shape } from './plane.js';

/** If a new shape has this much space on both sides, no other shape has to move. */
const NARROWEST_GAP = 30;

export interface Insertion {
  readonly before: Shape;
  readonly after: Shape;
  readonly container: Shape | undefined;
  /** The preferred box of the new row of shapes, at the usual distance from `before`. */
  readonly wanted: Box;
  readonly gapAfter: number;
}

/**
 * Returns the box for new shapes between two drawn ones, and makes space for it. Returns undefined if the flow does not lead to
 * the right, or if another branch occupies the row.
 */
export function insertInRow(
  plane: Plane,
  { before, after, container, wanted, gapAfter }: Insertion,
): Box | undefined {
  const left = endOf(before.box, 'x');
  const corridor = { ...wanted, x: left, width: after.box.x - left };
  if (
    corridor.width <= 0 ||
    container?.isVertical === true ||
    !contains(container?.box ?? corridor, corridor)
  )
    return undefined;
  const isInTheWay = (shape: Shape) =>
    overlaps(shape.box, corridor) &&
    isObstacle(shape) &&
    !plane.graph.hosts.has(shape.element) &&
    !isInside(before.element, shape.element);
  const lines = [...plane.edges.values()].flatMap(({ points }) => segmentsOf(points));
  const middle = padded(corridor, 0, 1 - corridor.height / 2);
  const isTaken = lines.some((line) => line.width >= corridor.width && overlaps(line, middle));
  if (isTaken || [...plane.shapes.values()].some(isInTheWay)) return undefined;
  const spare = corridor.width - wanted.width;
  if (spare >= 2 * NARROWEST_GAP) return { ...wanted, x: Math.min(wanted.x, left + spare / 2) };
  insertColumn(plane, container, left, Math.round(endOf(wanted, 'x') + gapAfter - after.box.x));
  return wanted;
}
