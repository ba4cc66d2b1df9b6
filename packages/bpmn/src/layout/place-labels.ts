/** Puts the names of new events, gateways and flows where they cover the least. */
import {
  type Box,
  boxAt,
  centreOf,
  cheapest,
  endOf,
  overlaps,
  segmentsOf,
  type Size,
  union,
} from './geometry.js';
import type { Plane } from './plane.js';

/** Modellers wrap a label at this width. */
const MAX_WIDTH = 90;
const CHARACTER: Size = { width: 8, height: 14 };
const DISTANCE = 5;
const WITH_EXTERNAL_LABEL = /(Event|Gateway|Reference|Flow)$/;

export function placeLabels(plane: Plane): void {
  const shapes = [...plane.shapes.values()];
  const taken = shapes
    .flatMap(({ box, isContainer }) => (isContainer ? [] : [box]))
    .concat(plane.linesAndLabels());
  for (const drawn of [...shapes, ...plane.edges.values()]) {
    const name = drawn.element.attribute('name');
    if (!drawn.isNew || name === undefined || !WITH_EXTERNAL_LABEL.test(drawn.element.localName)) continue;
    plane.graph.throwIfCancelled();
    const length = name.length * CHARACTER.width;
    const size = {
      width: Math.min(length, MAX_WIDTH),
      height: Math.ceil(length / MAX_WIDTH) * CHARACTER.height,
    };
    // The flows of a fork share their first segment, so the last one tells them apart.
    const candidates =
      'box' in drawn
        ? aroundShape(drawn.box, size)
        : segmentsOf(drawn.points)
            .toReversed()
            .flatMap((segment) => besideSegment(segment, size));
    const area = candidates.reduce(union);
    const near = taken.filter((box) => overlaps(box, area));
    drawn.label = cheapest(candidates, (label) => near.filter((box) => overlaps(box, label)).length);
    if (drawn.label !== undefined) taken.push(drawn.label);
  }
}

function aroundShape(box: Box, size: Size): readonly Box[] {
  const { x: middle } = centreOf(box);
  return [middle - Math.round(size.width / 2), middle + DISTANCE, middle - DISTANCE - size.width].flatMap(
    (x) => [endOf(box, 'y') + DISTANCE, box.y - DISTANCE - size.height].map((y) => ({ x, y, ...size })),
  );
}

function besideSegment(segment: Box, size: Size): readonly Box[] {
  const centred = boxAt(centreOf(segment), size);
  return segment.height === 0
    ? [segment.y - DISTANCE - size.height, segment.y + DISTANCE].map((y) => ({ ...centred, y }))
    : [segment.x + DISTANCE, segment.x - DISTANCE - size.width].map((x) => ({ ...centred, x }));
}
