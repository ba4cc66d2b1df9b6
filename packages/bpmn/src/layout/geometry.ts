/** Points and rectangles of a diagram. The y axis points down. */

export type Axis = 'x' | 'y';
export type Point = Readonly<Record<Axis, number>>;
export type Size = Readonly<Record<'width' | 'height', number>>;
export type Box = Point & Size;

export const EXTENT = { x: 'width', y: 'height' } as const;

export function endOf(box: Box, axis: Axis): number {
  return axis === 'x' ? box.x + box.width : box.y + box.height;
}

export function centreOf({ x, y, width, height }: Box): Point {
  return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
}

export function boxAt({ x, y }: Point, { width, height }: Size = { width: 0, height: 0 }): Box {
  return { x: x - Math.round(width / 2), y: y - Math.round(height / 2), width, height };
}

export function padded({ x, y, width, height }: Box, dx: number, dy = dx): Box {
  return { x: x - dx, y: y - dy, width: width + 2 * dx, height: height + 2 * dy };
}

export function shifted<T extends Point>(point: T, axis: Axis, distance: number): T {
  return { ...point, [axis]: point[axis] + distance };
}

/** Whether two boxes overlap. Boxes that only touch do not. */
export function overlaps(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

export function contains(outer: Box, inner: Box): boolean {
  return (
    outer.x <= inner.x &&
    outer.y <= inner.y &&
    endOf(inner, 'x') <= endOf(outer, 'x') &&
    endOf(inner, 'y') <= endOf(outer, 'y')
  );
}

export function union(a: Box, b: Box): Box {
  const x = Math.min(a.x, b.x);
  const y = Math.min(a.y, b.y);
  const width = Math.max(a.x + a.width, b.x + b.width) - x;
  return { x, y, width, height: Math.max(a.y + a.height, b.y + b.height) - y };
}

export function boundsOf(boxes: readonly Box[]): Box | undefined {
  return boxes.length === 0 ? undefined : boxes.reduce(union);
}

/** The bounding box of each segment of a line. */
export function segmentsOf(points: readonly Point[]): readonly Box[] {
  return points.slice(1).map((point, index) => union(boxAt(points[index] ?? point), boxAt(point)));
}

/** The first of the candidates with the lowest cost. */
export function cheapest<T>(candidates: readonly T[], costOf: (candidate: T) => number): T | undefined {
  const costs = candidates.map(costOf);
  return candidates[costs.indexOf(costs.reduce((a, b) => Math.min(a, b), Infinity))];
}
