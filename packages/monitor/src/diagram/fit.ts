/** Which part of a diagram is shown: all of it, or else its tokens at a size that can be read. */
import type { Box, CanvasService } from './services.js';

const MAX_SCALE = 1.15;
/** A diagram that would be smaller than `min` as a whole is cropped, and shown at the scale `cropped`. */
const SCALES = {
  whole: { min: 0, cropped: 0 },
  overview: { min: 0.35, cropped: 0.62 },
  detail: { min: 0.8, cropped: 0.9 },
};
const NARROW_PX = 500;

/** `detail` is for pages on which people choose elements by their labels. */
export type Framing = keyof typeof SCALES;

/** @param subjects the shapes that a cropped diagram shows. If they are too far apart, it shows the first one. */
export function fit(canvas: CanvasService, subjects: readonly Box[], framing: Framing): void {
  canvas.resized();
  const { inner, outer } = canvas.viewbox();
  const { width, height } = outer;
  if (width === 0 || height === 0 || inner.width === 0 || inner.height === 0) return;
  const edge = width < NARROW_PX ? 12 : 28;
  const scaleFor = (box: Box) =>
    Math.min((width - 2 * edge) / box.width, (height - 24) / box.height, MAX_SCALE);
  const { min, cropped } = SCALES[framing];
  const isCropped = scaleFor(inner) < min && (subjects.length > 0 || framing === 'detail');
  const all = subjects.length === 0 ? undefined : subjects.reduce(enclosing);
  const showsAll = all !== undefined && scaleFor(all) >= min;
  const scale = isCropped ? Math.min(cropped, showsAll ? scaleFor(all) : cropped) : scaleFor(inner);
  const center = isCropped
    ? readableCenter(
        inner,
        { width: width / scale, height: height / scale },
        edge / scale,
        showsAll ? all : subjects[0],
      )
    : { x: inner.x + inner.width / 2, y: inner.y + inner.height / 2 };
  canvas.viewbox({
    x: center.x - width / scale / 2,
    y: center.y - height / scale / 2,
    width: width / scale,
    height: height / scale,
  });
}

function enclosing(one: Box, other: Box): Box {
  const [x, y] = [Math.min(one.x, other.x), Math.min(one.y, other.y)];
  return {
    x,
    y,
    width: Math.max(one.x + one.width, other.x + other.width) - x,
    height: Math.max(one.y + one.height, other.y + other.height) - y,
  };
}

function readableCenter(
  inner: Box,
  view: { readonly width: number; readonly height: number },
  edge: number,
  focus: Box | undefined,
): { readonly x: number; readonly y: number } {
  const x = focus === undefined ? inner.x : focus.x + focus.width / 2;
  const y = focus === undefined ? inner.y : focus.y + focus.height / 2;
  return {
    x: within(x, inner.x, inner.width, view.width, edge),
    y: within(y, inner.y, inner.height, view.height, edge),
  };
}

/** So that the view does not leave the picture; in the middle if all of it fits. */
function within(at: number, start: number, length: number, view: number, edge: number): number {
  if (length + 2 * edge <= view) return start + length / 2;
  return Math.max(start + view / 2 - edge, Math.min(at, start + length - view / 2 + edge));
}
