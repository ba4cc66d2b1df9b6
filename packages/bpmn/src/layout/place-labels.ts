/** Puts the names of events, gateways and flows where they cover no shape, and as few lines and labels as possible. */
import {
  type Box,
  boxAt,
  centreOf,
  cheapest,
  endOf,
  overlaps,
  padded,
  segmentsOf,
  type Size,
  union,
} from './geometry.js';
import { HEADER } from './lanes.js';
import { isInside } from './model-graph.js';
import { type Edge, isObstacle, type Plane, type Shape } from './plane.js';

/** Modellers wrap a label at this width. */
const MAX_WIDTH = 90;
const CHARACTER: Size = { width: 7, height: 14 };
const WIDE_CHARACTER = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}MWmw]/gu;
const DISTANCE = 5;
/**
 * The distances from its element at which a label is tried. The largest one lifts the label of a short flow over the tasks at its
 * ends.
 */
const NEAR_DISTANCES = [DISTANCE, 25, 45];
const WITH_EXTERNAL_LABEL = /(Event|Gateway|Reference|Flow)$/;

type Drawn = Shape | Edge;

/** Places the labels of new elements. If a plane gets new shapes, existing labels that cover a shape are moved too. */
export function placeLabels(plane: Plane): void {
  const shapes = [...plane.shapes.values()];
  const obstacles = shapes.filter(isObstacle);
  const hasNewShapes = obstacles.some(({ isNew }) => isNew);
  const taken = shapes
    .filter(({ isContainer }) => isContainer)
    .flatMap(frameOf)
    .concat(plane.linesAndLabels());
  for (const drawn of [...shapes, ...plane.edges.values()]) {
    const name = drawn.element.attribute('name')?.trim();
    if (!name || !(drawn.isNew || hasNewShapes) || !WITH_EXTERNAL_LABEL.test(drawn.element.localName))
      continue;
    plane.graph.throwIfCancelled();
    const size = sizeOf(name);
    const shapesUnder = (area: Box) =>
      obstacles.filter(({ box, element }) => overlaps(box, area) && !isInside(drawn.element, element));
    // A label without stored bounds is assumed to be at the first candidate position, which is about where viewers put it.
    const [usual] = candidatesOf(drawn, size, DISTANCE);
    if (
      usual === undefined ||
      (!drawn.isNew && shapesUnder(drawn.label ?? usual).every((shape) => shape === drawn))
    )
      continue;
    let free: readonly Box[] = [];
    for (let factor = 1; free.length === 0; factor *= 2) {
      const candidates = NEAR_DISTANCES.flatMap((distance) => candidatesOf(drawn, size, distance * factor));
      const near = shapesUnder(candidates.reduce(union));
      free = candidates.filter((label) => !near.some(({ box }) => overlaps(box, label)));
    }
    const area = free.reduce(union);
    const near = taken.filter((box) => box !== drawn.label && overlaps(box, area));
    drawn.label = cheapest(free, (label) => near.filter((box) => overlaps(box, label)).length);
    if (drawn.label !== undefined) taken.push(drawn.label);
  }
}

/** Estimates the size of a label. Lines break between words, and inside a word that is too long. */
function sizeOf(name: string): Size {
  const columns = Math.floor(MAX_WIDTH / CHARACTER.width);
  const line = new RegExp(`\\S.{0,${columns - 1}}(?=\\s|$)|\\S{${columns}}`, 'g');
  const text = name.replace(WIDE_CHARACTER, 'xx');
  return {
    width: Math.min((text.length + 1) * CHARACTER.width, MAX_WIDTH),
    height: (text.match(line)?.length ?? 1) * CHARACTER.height,
  };
}

/** The borders of a container, and the strip with its name. */
function frameOf(shape: Shape): readonly Box[] {
  const { box } = shape;
  const [right, bottom] = [endOf(box, 'x'), endOf(box, 'y')];
  const title =
    isObstacle(shape) || shape.isVertical === true ? { ...box, height: HEADER } : { ...box, width: HEADER };
  return [
    title,
    ...segmentsOf([box, { x: right, y: box.y }, { x: right, y: bottom }, { x: box.x, y: bottom }, box]),
  ];
}

function candidatesOf(drawn: Drawn, size: Size, distance: number): readonly Box[] {
  if ('box' in drawn) return aroundShape(padded(drawn.box, distance), size);
  // The last segment is tried first, because the flows of a fork share their first segment.
  return segmentsOf(drawn.points)
    .toReversed()
    .flatMap((segment) => besideSegment(segment, size, distance));
}

function aroundShape(box: Box, size: Size): readonly Box[] {
  const { x: middle } = centreOf(box);
  const centred = boxAt(centreOf(box), size);
  return [
    ...[centred.x, middle + DISTANCE, middle - DISTANCE - size.width].flatMap((x) =>
      [endOf(box, 'y'), box.y - size.height].map((y) => ({ x, y, ...size })),
    ),
    ...[endOf(box, 'x'), box.x - size.width].map((x) => ({ ...centred, x })),
  ];
}

function besideSegment(segment: Box, size: Size, distance: number): readonly Box[] {
  const centred = boxAt(centreOf(segment), size);
  return segment.height === 0
    ? [segment.y - distance - size.height, segment.y + distance].map((y) => ({ ...centred, y }))
    : [segment.x + distance, segment.x - distance - size.width].map((x) => ({ ...centred, x }));
}
