/** Finds free space for new shapes, and enlarges their container if it has none. */
import { type Box, contains, endOf, overlaps, padded } from './geometry.js';
import { makeSpace } from './make-space.js';
import { isInside } from './model-graph.js';
import { isObstacle, type Plane, type Shape } from './plane.js';

const MARGIN = { x: 18, y: 20 };
/** The vertical gap between two rows, which leaves space for labels and for a flow. */
const ROW_GAP = 60;
const PADDING = { x: 50, y: 40 };

/** Returns the nearest free box above or below the wanted one, and enlarges the container if necessary. */
export function claimSpace(plane: Plane, container: Shape | undefined, wanted: Box): Box {
  const fits = (box: Box) =>
    container === undefined ||
    (box.y - MARGIN.y >= container.box.y && endOf(box, 'y') + MARGIN.y <= endOf(container.box, 'y'));
  const start = container && {
    ...wanted,
    x: Math.max(wanted.x, container.box.x + PADDING.x),
    y: fits(wanted) ? wanted.y : Math.max(wanted.y, container.box.y + PADDING.y),
  };
  const [below, above] = freeBoxes(start ?? wanted, obstaclesIn(plane, container));
  // People read branches from top to bottom, so a new shape goes below the obstacles. It goes above them only in an existing
  // diagram, and only if there is no space below or the space above is much nearer.
  const isAboveBetter = !fits(below) || 1.5 * (wanted.y - above.y) < below.y - wanted.y;
  const box = plane.stored.size > 0 && fits(above) && isAboveBetter ? above : below;
  if (container === undefined) return box;
  for (const axis of ['x', 'y'] as const) {
    const spare = endOf(container.box, axis) - endOf(box, axis);
    if (spare < MARGIN[axis] || container.isNew) makeSpace(plane, container, axis, PADDING[axis] - spare);
  }
  return box;
}

function freeBoxes(wanted: Box, obstacles: readonly Box[]): readonly [below: Box, above: Box] {
  const { x, width } = padded(wanted, MARGIN.x);
  const column = obstacles.filter((box) => box.x < x + width && x < box.x + box.width);
  const gapAt = (box: Box) => (box.height < MARGIN.y || box.width === 0 ? MARGIN.y : ROW_GAP);
  let [below, above] = [wanted, wanted];
  for (const box of column.sort((a, b) => a.y - b.y))
    if (overlaps(padded(below, MARGIN.x, MARGIN.y), box))
      below = { ...wanted, y: endOf(box, 'y') + gapAt(box) };
  for (const box of column.sort((a, b) => endOf(b, 'y') - endOf(a, 'y')))
    if (overlaps(padded(above, MARGIN.x, MARGIN.y), box))
      above = { ...wanted, y: box.y - gapAt(box) - wanted.height };
  return [below, above];
}

/**
 * Returns the boxes that a new shape in a container must not overlap. Shapes outside the container are left out, because they are
 * moved away when it grows. Lines and labels count only if they lie completely inside it.
 */
function obstaclesIn(plane: Plane, container: Shape | undefined): readonly Box[] {
  const isAround = ({ element, box }: Shape) =>
    container !== undefined &&
    (contains(box, container.box) ||
      isInside(container.element, element) ||
      plane.graph.hosts.get(element) === container.element);
  const shapes = [...plane.shapes.values()].filter((shape) => isObstacle(shape) && !isAround(shape));
  const boxes = shapes.map(({ box }) => box).filter((box) => !container || overlaps(box, container.box));
  return boxes.concat(plane.linesAndLabels().filter((box) => !container || contains(container.box, box)));
}
