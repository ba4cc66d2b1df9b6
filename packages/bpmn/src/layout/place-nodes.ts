/** Places the missing shapes of one process or sub-process, from left to right along its flows. */
import type { XmlElement } from '@grevy/xml';
import { flowOrder, incomingOf, successorsOf } from './flow-order.js';
import { claimSpace } from './free-space.js';
import {
  boundsOf,
  type Box,
  boxAt,
  centreOf,
  cheapest,
  contains,
  endOf,
  overlaps,
  padded,
  type Point,
  type Size,
} from './geometry.js';
import { insertInRow } from './insert-in-row.js';
import { isArtifact, lanesOf, type ModelGraph } from './model-graph.js';
import type { Plane, Shape } from './plane.js';

/** The content of a new sub-process or pool, which is laid out on a plane of its own before its place is known. */
export interface Draft {
  readonly plane: Plane;
  readonly box: Box;
}

const EVENT: Size = { width: 36, height: 36 };
const TASK: Size = { width: 100, height: 80 };
const GAP = 60;
const LABELLED_GAP = 110;
/** The distance from the centre of a shape to a successor in another row, which the flow reaches with one bend. */
const BEND = 30;
const ORIGIN: Point = { x: 160, y: 80 };
const UNCONNECTED_PER_ROW = 4;

export function placeNodes(
  plane: Plane,
  scope: XmlElement,
  drafts: ReadonlyMap<XmlElement, Draft>,
  isMissing: (node: XmlElement) => boolean,
): void {
  const { graph } = plane;
  const order = flowOrder(graph, scope);
  const ranks = new Map(order.map((node, rank) => [node, rank]));
  const precedes = (a: XmlElement, b: XmlElement) => (ranks.get(a) ?? 0) < (ranks.get(b) ?? 0);
  const inflows = new Map(
    order.map((node) => [node, incomingOf(graph, node).filter(({ source }) => precedes(source, node))]),
  );
  const gapBefore = (node: XmlElement) =>
    inflows.get(node)?.some(({ element }) => element.attribute('name')) ? LABELLED_GAP : GAP;
  const isUnconnected = (node: XmlElement) => graph.connectionsAt(node).length === 0 && !drafts.has(node);
  const drawnAfter = firstDrawnAfter(plane, order, precedes);
  const continues = (row: readonly XmlElement[], last: XmlElement, next: XmlElement) => {
    if (!isMissing(next) || graph.hosts.has(next) || graph.lanes.get(next) !== graph.lanes.get(last))
      return false;
    if (isUnconnected(last) && isUnconnected(next)) return row.length < UNCONNECTED_PER_ROW;
    // Two new nodes share a row of the diagram only if their sequence flows lead to the same existing shape. This keeps a new
    // branch out of the row of an existing path.
    if (drawnAfter.get(last) !== drawnAfter.get(next)) return false;
    const [only, other] = inflows.get(next) ?? [];
    return only?.source === last && other === undefined;
  };
  const attachEvents = (node: XmlElement) =>
    attach(plane, graph.boundaryEventsOf(node).filter(isMissing), node);

  const insert = (first: XmlElement, size: Size, sources: readonly Shape[]): Box | undefined => {
    const [before, after] = [cheapest(sources, ({ box }) => -endOf(box, 'x')), drawnAfter.get(first)];
    if (before === undefined || after === undefined) return undefined;
    // Choose whether to align the new node with its predecessor or with its successor. The successor is preferred if the flow
    // branches before the node and the successor has only one incoming flow.
    const isAtBoundary = graph.hosts.has(before.element);
    const isBranching = sources.length > 1 || successorsOf(graph, before.element).length > 1;
    const prefersAfter = isBranching && inflows.get(after.element)?.length === 1;
    for (const neighbour of isAtBoundary ? [after] : prefersAfter ? [after, before] : [before, after]) {
      const wanted = {
        ...boxAt(centreOf(neighbour.box), size),
        x: endOf(before.box, 'x') + gapBefore(first),
      };
      const container = containerFor(plane, scope, first, neighbour);
      const box = insertInRow(plane, {
        before,
        after,
        container,
        wanted,
        gapAfter: gapBefore(after.element),
      });
      if (box !== undefined) return box;
    }
    return undefined;
  };
  const append = (first: XmlElement, size: Size, before: readonly Shape[], after: Shape | undefined): Box => {
    const container = containerFor(plane, scope, first, before[0] ?? after);
    const wanted = besideNeighbours(graph, size, before, after, gapBefore(first)) ?? {
      ...startOfRow(plane, order, container),
      ...size,
    };
    return claimSpace(plane, container, inLane(wanted, container, before[0] ?? after));
  };

  order.forEach(attachEvents);
  for (const [rank, first] of order.entries()) {
    if (!isMissing(first) || graph.hosts.has(first)) continue;
    // A sequence of new nodes is placed as one row, so that it stays straight.
    const row = [first];
    let last = first;
    for (let next = order[rank + 1]; next && continues(row, last, next); next = order[rank + row.length])
      row.push((last = next));
    let [width, height] = [0, TASK.height];
    const cells = row.map((node) => {
      const size = drafts.get(node)?.box ?? sizeOf(graph, node);
      const offset = node === first ? 0 : width + gapBefore(node);
      [width, height] = [offset + size.width, Math.max(height, size.height)];
      return { node, size, offset };
    });
    const before = (inflows.get(first) ?? []).flatMap(({ source }) => plane.shapes.get(source) ?? []);
    const [after] = successorsOf(graph, last).flatMap((node) => plane.shapes.get(node) ?? []);
    const extent = { width, height };
    const space = insert(first, extent, before) ?? append(first, extent, before, after);
    for (const { node, size, offset } of cells) {
      const box = { ...boxAt(centreOf(space), size), x: Math.round(space.x + offset) };
      const draft = drafts.get(node);
      plane.add(node, box, draft !== undefined);
      if (draft !== undefined) plane.paste(draft.plane, draft.box, box);
      attachEvents(node);
    }
  }
  for (const artifact of graph.childrenOf(scope).filter(isArtifact).filter(isMissing))
    placeArtifact(plane, scope, artifact);
}

/**
 * Maps each node to the leftmost existing shape that follows it. The search follows sequence flows, and passes through nodes that
 * have no shape yet.
 */
function firstDrawnAfter(
  plane: Plane,
  order: readonly XmlElement[],
  precedes: (a: XmlElement, b: XmlElement) => boolean,
): ReadonlyMap<XmlElement, Shape | undefined> {
  const shapes = new Map<XmlElement, Shape | undefined>();
  for (const node of order.toReversed()) {
    const successors = successorsOf(plane.graph, node).filter((next) => precedes(node, next));
    const drawn = successors.flatMap((next) => plane.shapes.get(next) ?? shapes.get(next) ?? []);
    shapes.set(
      node,
      cheapest(drawn, ({ box }) => box.x),
    );
  }
  return shapes;
}

function sizeOf(graph: ModelGraph, element: XmlElement): Size {
  const { localName } = element;
  if (localName.endsWith('Event')) return EVENT;
  if (localName.endsWith('Gateway') || localName === 'dataStoreReference') return { width: 50, height: 50 };
  if (localName === 'dataObjectReference') return { width: 36, height: 50 };
  if (localName !== 'textAnnotation')
    return { ...TASK, width: TASK.width * Math.max(1, graph.boundaryEventsOf(element).length - 1) };
  const characters = element.children.at(-1)?.text().length ?? 0;
  return { width: 160, height: 16 + 16 * Math.ceil(characters / 20) };
}

/** Returns the shape that should contain a node. An element that no lane lists joins the lane of its neighbour. */
function containerFor(
  plane: Plane,
  scope: XmlElement,
  element: XmlElement,
  neighbour: Shape | undefined,
): Shape | undefined {
  const innermost = (parent: XmlElement): Shape | undefined => {
    const lanes = lanesOf(parent).flatMap((lane) => plane.shapes.get(lane) ?? []);
    const lane =
      lanes.find(({ box }) => neighbour && contains(box, boxAt(centreOf(neighbour.box)))) ?? lanes[0];
    return lane === undefined ? plane.containerOf(parent) : innermost(lane.element);
  };
  const lane = scope.localName === 'process' ? plane.shapeOf(plane.graph.lanes.get(element)) : undefined;
  return innermost(lane?.element ?? scope);
}

function besideNeighbours(
  graph: ModelGraph,
  size: Size,
  before: readonly Shape[],
  after: Shape | undefined,
  gap: number,
): Box | undefined {
  const rightmost = cheapest(before, ({ box }) => -endOf(box, 'x'));
  const topmost = cheapest(before, ({ box }) => centreOf(box).y);
  if (rightmost === undefined || topmost === undefined)
    return after && { ...boxAt(centreOf(after.box), size), x: after.box.x - GAP - size.width };
  const left = endOf(rightmost.box, 'x');
  if (graph.hosts.has(topmost.element)) return { x: left + GAP, y: endOf(topmost.box, 'y') + 42, ...size };
  const halfway =
    after !== undefined && after.box.x > left ? (left + after.box.x - size.width) / 2 : Infinity;
  const x = Math.max(centreOf(rightmost.box).x + BEND, Math.min(left + gap, halfway));
  return { ...boxAt(centreOf(topmost.box), size), x };
}

/**
 * Returns where to place a row of new nodes that has no connection to any placed node. The row starts at its container's shape,
 * or below the other nodes of its scope if there is no container.
 */
function startOfRow(plane: Plane, siblings: readonly XmlElement[], container: Shape | undefined): Point {
  if (container !== undefined) return container.box;
  const content = boundsOf(siblings.flatMap((node) => plane.shapes.get(node)?.box ?? []));
  return content === undefined ? ORIGIN : { x: content.x, y: endOf(content, 'y') + GAP };
}

/**
 * Moves the proposed box of a shape into its lane. If the flow comes from another lane, the shape goes into the first row of its
 * own lane.
 */
function inLane(wanted: Box, container: Shape | undefined, neighbour: Shape | undefined): Box {
  if (container === undefined) return wanted;
  if (container.isVertical === true) return { ...wanted, x: container.box.x };
  return neighbour && !overlaps(container.box, neighbour.box) ? { ...wanted, y: container.box.y } : wanted;
}

/**
 * Places boundary events on an activity. They fill the lower border from the right, so that their flows do not cross, and then
 * the upper border.
 */
function attach(plane: Plane, missing: readonly XmlElement[], activity: XmlElement): void {
  const host = plane.shapes.get(activity)?.box;
  if (host === undefined || missing.length === 0) return;
  const events = plane.graph.boundaryEventsOf(activity);
  const slots = (y: number, step: number, inset: number) =>
    Array.from({ length: Math.min(2 * events.length, 1 + (host.width - inset) / step) }, (_, index) =>
      boxAt({ x: endOf(host, 'x') - inset - index * step, y }, EVENT),
    );
  const [top, bottom] = [host.y, endOf(host, 'y')];
  const step = host.width > TASK.width ? 85 : 56;
  let free = [...slots(bottom, step, 22), ...slots(bottom, 50, 0), ...slots(top, step, 22)];
  const occupy = (box: Box): Box => {
    plane.graph.throwIfCancelled();
    const taken = padded(box, 2);
    free = free.filter((slot) => !overlaps(slot, taken));
    return box;
  };
  events.flatMap((other) => plane.shapes.get(other)?.box ?? []).forEach(occupy);
  for (const event of missing) plane.add(event, occupy(free[0] ?? boxAt(host, EVENT)));
}

/** Places an annotation or a data object above the element with which it is associated. */
function placeArtifact(plane: Plane, scope: XmlElement, artifact: XmlElement): void {
  const { graph } = plane;
  const [neighbour] = graph
    .connectionsAt(artifact)
    .flatMap(({ source, target }) => [source, target])
    .flatMap((end) => plane.shapes.get(graph.connections.get(end)?.source ?? end) ?? []);
  const container = containerFor(plane, scope, artifact, neighbour);
  const size = sizeOf(graph, artifact);
  const { x, y } = neighbour
    ? { x: boxAt(centreOf(neighbour.box), size).x, y: neighbour.box.y - GAP - size.height }
    : startOfRow(plane, scope.children, container);
  plane.add(artifact, claimSpace(plane, container, inLane({ x, y, ...size }, container, neighbour)));
}
