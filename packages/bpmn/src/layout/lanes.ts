/** Draws the missing lanes, either in a gap between the existing lanes or after the last one. */
import { descendantsOf, type XmlElement } from '@grevy/xml';
import { boundsOf, type Box, contains, endOf, EXTENT, padded } from './geometry.js';
import { makeSpace } from './make-space.js';
import { lanesOf } from './model-graph.js';
import type { Plane } from './plane.js';

/** The width of the strip that shows the name of a pool or a lane. */
export const HEADER = 30;
const EMPTY_LANE: Box = { x: 160, y: 80, width: 400, height: 160 };
const NARROWEST_LANE = 60;

/** Draws the missing lanes of a process or of a parent lane. */
export function drawLanes(plane: Plane, parent: XmlElement): void {
  const lanes = lanesOf(parent);
  // A single lane without a name is not drawn, because some modelling tools add one to each process without drawing it.
  if (lanes.length === 1 && lanes.every((lane) => !lane.attribute('name') && !plane.shapes.has(lane))) return;
  for (const lane of lanes) {
    if (!plane.shapes.has(lane)) {
      const box = spaceForLane(plane, parent);
      plane.add(lane, box, true, plane.containerOf(parent)?.isVertical);
      for (const member of plane.graph.membersOf(lane)) {
        const shape = plane.shapes.get(member);
        if (shape !== undefined && !contains(box, shape.box)) plane.erase(member);
      }
    }
    drawLanes(plane, lane);
  }
}

export function laneBoxes(plane: Plane, parent: XmlElement): readonly Box[] {
  return lanesOf(parent).flatMap((lane) => plane.shapes.get(lane)?.box ?? []);
}

function spaceForLane(plane: Plane, parent: XmlElement): Box {
  const container = plane.containerOf(parent);
  const siblings = laneBoxes(plane, parent);
  if (container === undefined) {
    const others = boundsOf(siblings);
    if (others !== undefined) return { ...others, y: endOf(others, 'y'), height: EMPTY_LANE.height };
    const content = plane.contentOf(parent);
    return content === undefined ? EMPTY_LANE : padded(content, 70, 40);
  }
  const { box, isVertical } = container;
  const [along, across] = isVertical === true ? (['y', 'x'] as const) : (['x', 'y'] as const);
  const band = (start: number, end: number): Box => ({
    ...box,
    [along]: box[along] + HEADER,
    [EXTENT[along]]: box[EXTENT[along]] - HEADER,
    [across]: start,
    [EXTENT[across]]: end - start,
  });
  let start = box[across];
  for (const sibling of siblings.toSorted((a, b) => a[across] - b[across])) {
    if (sibling[across] - start >= NARROWEST_LANE) return band(start, sibling[across]);
    start = endOf(sibling, across);
  }
  if (endOf(box, across) - start < NARROWEST_LANE) {
    const fixed = lanesOf(parent).flatMap((lane) => [...descendantsOf(lane)]);
    makeSpace(plane, container, across, EMPTY_LANE.height, fixed);
  }
  return band(start, endOf(container.box, across));
}
