/** Routes the missing edges of a plane with right angles. Of the routes with up to four bends, the cheapest one is taken. */
import type { XmlElement } from '@grevy/xml';
import { BPMN_LIMITS } from '../limits.js';
import {
  type Axis,
  type Box,
  boxAt,
  centreOf,
  contains,
  endOf,
  overlaps,
  padded,
  type Point,
  segmentsOf,
  shifted,
  union,
} from './geometry.js';
import type { Connection } from './model-graph.js';
import { isObstacle, type Plane } from './plane.js';

/** The penalties of a route, each expressed as an equivalent length in pixels. */
const COSTS = {
  bend: 40,
  unusualSide: 30,
  offCentre: 70,
  crossing: 80,
  label: 120,
  sharedLine: 500,
  shape: 5_000,
};
/** The distance that a route keeps from shapes. */
const CLEARANCE = 16;
const CHANNELS_PER_AXIS = 12;
const SEARCH_RADIUS = 300;
/** Listing the detours of an edge takes about as long as this many comparisons. */
const COMPARISONS_PER_DETOUR = 30_000;

interface Port {
  readonly point: Point;
  /** The nearest point to the shape at which the route may bend. */
  readonly stub: Point;
  readonly cost: number;
}

interface Line {
  readonly box: Box;
  readonly connection: Connection | undefined;
}

export function routeEdges(plane: Plane, connections: readonly Connection[]): void {
  const shapes = [...plane.shapes.values()].filter(isObstacle);
  const labels = shapes.flatMap(({ label }) => label ?? []);
  const lines: Line[] = [...plane.edges.values()].flatMap(({ element, points }) =>
    segmentsOf(points).map((box) => ({ box, connection: plane.graph.connections.get(element) })),
  );
  let comparisons = 0;
  const route = (connection: Connection, from: Box, to: Box): readonly Point[] => {
    const { element, source, target } = connection;
    const [starts, ends] = [portsOf(connection, 'source', from, to), portsOf(connection, 'target', to, from)];
    const centred = (ports: readonly Port[]) => ports.filter(({ cost }) => cost < COSTS.offCentre);
    if (comparisons > BPMN_LIMITS.maxLayoutComparisons)
      return bestRoute(centred(starts), centred(ends), [], () => 0).points;
    const area = padded(union(from, to), SEARCH_RADIUS);
    const isAround = (box: Box) => (box !== from && contains(box, from)) || (box !== to && contains(box, to));
    const boxes = shapes.filter(({ box }) => overlaps(box, area) && !isAround(box)).map(({ box }) => box);
    // Flows that leave the same element, or enter the same element, may overlap without a penalty.
    const isBundled = (other?: Connection) =>
      other?.element.localName === element.localName &&
      (other.source === source) !== (other.target === target);
    const nearLines = lines.filter((line) => overlaps(line.box, area) && !isBundled(line.connection));
    const nearLabels = labels.filter((label) => overlaps(label, area));
    const scope = element.localName === 'sequenceFlow' ? element.parent : undefined;
    const limits = (scope && plane.containerOf(scope)?.box) ?? area;
    const penaltyOf = (segment: Box): number => {
      comparisons += boxes.length + nearLines.length;
      const thick = padded(segment, 4);
      let penalty = contains(limits, thick) && contains(area, segment) ? 0 : COSTS.shape / 2;
      for (const box of boxes)
        if (overlaps(box, box === from || box === to ? segment : thick)) penalty += COSTS.shape;
      for (const label of nearLabels) if (overlaps(label, segment)) penalty += COSTS.label;
      for (const { box } of nearLines)
        if (overlaps(box, thick))
          penalty += (box.width === 0) === (segment.width === 0) ? COSTS.sharedLine : COSTS.crossing;
      return penalty;
    };
    const direct = bestRoute(centred(starts), centred(ends), [], penaltyOf);
    comparisons += shapes.length + lines.length + (direct.penalty === 0 ? 0 : COMPARISONS_PER_DETOUR);
    return (
      direct.penalty === 0 ? direct : bestRoute(starts, ends, channelsAround(from, to, boxes), penaltyOf)
    ).points;
  };
  for (const connection of inRoutingOrder(plane, connections)) {
    const { element, source, target } = connection;
    const [from, to] = [endBox(plane, source), endBox(plane, target)];
    if (from === undefined || to === undefined) continue;
    plane.graph.throwIfCancelled();
    const points = route(connection, from, to);
    plane.edges.set(element, { element, points, isNew: true });
    for (const box of segmentsOf(points)) lines.push({ box, connection });
  }
}

/**
 * Sorts connections for routing. Forward sequence flows come first and get the best routes. Associations come last, because they
 * may end at a flow.
 */
function inRoutingOrder(plane: Plane, connections: readonly Connection[]): readonly Connection[] {
  const rank = ({ element: { localName }, source, target }: Connection) => {
    if (localName !== 'sequenceFlow') return localName === 'messageFlow' ? 2 : 3;
    return (endBox(plane, source)?.x ?? 0) < (endBox(plane, target)?.x ?? 0) ? 0 : 1;
  };
  return connections.toSorted((a, b) => rank(a) - rank(b));
}

function endBox(plane: Plane, end: XmlElement): Box | undefined {
  const [segment] = segmentsOf(plane.edges.get(end)?.points ?? []);
  return segment === undefined ? plane.shapes.get(end)?.box : boxAt(centreOf(segment));
}

function portsOf(connection: Connection, end: 'source' | 'target', box: Box, other: Box): readonly Port[] {
  const { localName } = connection[end];
  const isSequenceFlow = connection.element.localName === 'sequenceFlow';
  const port = (point: Point, axis: Axis, direction: number, isUsual: boolean): Port => ({
    point,
    stub: shifted(point, axis, direction * CLEARANCE),
    cost: (isUsual ? 0 : COSTS.unusualSide) + (axis === 'y' && point.x !== middle ? COSTS.offCentre : 0),
  });
  const { x, y } = centreOf(box);
  const opposite = centreOf(other).x;
  const middle = localName === 'participant' && box.x < opposite && opposite < endOf(box, 'x') ? opposite : x;
  const isVerticalUsual = !isSequenceFlow || /Gateway|boundaryEvent/.test(localName);
  // An activity is wide enough for a second port, which is used when another flow has taken the middle of a side.
  const offsets = box.width >= 80 ? [0, 14] : [0];
  return [
    port({ x: endOf(box, 'x'), y }, 'x', 1, isSequenceFlow && end === 'source'),
    port({ x: box.x, y }, 'x', -1, isSequenceFlow && end === 'target'),
    ...offsets.flatMap((offset) => [
      port({ x: middle + offset, y: endOf(box, 'y') }, 'y', 1, isVerticalUsual),
      port({ x: middle + offset, y: box.y }, 'y', -1, isVerticalUsual),
    ]),
  ];
}

/** A vertical line at an x, or a horizontal one at a y, on which the middle of a route runs. */
type Channel = readonly [Axis, number];

function channelsAround(from: Box, to: Box, boxes: readonly Box[]): readonly Channel[] {
  return (['y', 'x'] as const).flatMap((axis) => {
    const [start, end] = [centreOf(from)[axis], centreOf(to)[axis]];
    const distance = (at: number) => Math.min(Math.abs(at - start), Math.abs(at - end));
    const beside = new Set<number>();
    for (const box of boxes)
      for (const gap of [28, 42]) beside.add(box[axis] - gap).add(endOf(box, axis) + gap);
    const sorted = [...beside].sort((a, b) => distance(a) - distance(b));
    // The candidate lines for the middle of a route are sorted by distance. All near ones are tried, but only a sample of the
    // distant ones.
    const step = Math.ceil(sorted.length / CHANNELS_PER_AXIS);
    return sorted
      .filter((_, index) => index < CHANNELS_PER_AXIS || (sorted.length - 1 - index) % step === 0)
      .map((at): Channel => [axis, at]);
  });
}

function bestRoute(
  starts: readonly Port[],
  ends: readonly Port[],
  channels: readonly Channel[],
  penaltyOf: (segment: Box) => number,
): { readonly points: readonly Point[]; readonly penalty: number } {
  const routes = starts.flatMap((start) => ends.flatMap((end) => routesBetween(start, end, channels)));
  let best = { points: routes[0]?.points ?? [], penalty: Infinity, cost: Infinity };
  for (const { points, cost } of routes.sort((a, b) => a.cost - b.cost)) {
    if (cost >= best.cost) break;
    const penalty = segmentsOf(points).reduce((sum, segment) => sum + penaltyOf(segment), 0);
    if (cost + penalty < best.cost) best = { points, penalty, cost: cost + penalty };
  }
  return best;
}

function routesBetween(
  start: Port,
  end: Port,
  channels: readonly Channel[],
): readonly { readonly points: readonly Point[]; readonly cost: number }[] {
  const [a, b] = [start.stub, end.stub];
  const middle = centreOf(union(boxAt(a), boxAt(b)));
  const direct: readonly Channel[] = [
    ['x', middle.x],
    ['y', middle.y],
    ['x', a.x],
    ['y', a.y],
  ];
  return [...direct, ...channels].flatMap(([axis, at]) => {
    const via = ({ x, y }: Point) => (axis === 'x' ? { x: at, y } : { x, y: at });
    const points = cornersOf([start.point, a, via(a), via(b), b, end.point]);
    if (points === undefined) return [];
    const length = segmentsOf(points).reduce((sum, { width, height }) => sum + width + height, 0);
    return [{ points, cost: length + points.length * COSTS.bend + start.cost + end.cost }];
  });
}

/** The ends and bends of a line; undefined if it turns back on itself. */
function cornersOf(points: readonly Point[]): readonly Point[] | undefined {
  const corners: Point[] = [];
  let heading = 0;
  for (const point of points) {
    const last = corners.at(-1);
    const next = last === undefined ? NaN : Math.sign(point.x - last.x) + 2 * Math.sign(point.y - last.y);
    if (next === 0) continue;
    if (next === -heading) return undefined;
    if (next === heading) corners.pop();
    corners.push(point);
    heading = next;
  }
  return corners;
}
