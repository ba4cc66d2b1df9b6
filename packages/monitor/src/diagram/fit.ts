/** Zooms a diagram to fit its container. If the whole diagram would be too small to read, it zooms in on the tokens instead. */
import type { Box, CanvasService } from './services.js';

const MAX_SCALE = 1.15;
/**
 * The zoom limits for each way of fitting a diagram into its container. If the whole diagram would need a scale below `min`, only
 * a part is shown, at a scale of at most `cropped`.
 */
const SCALES = {
  whole: { min: 0, cropped: 0 },
  overview: { min: 0.35, cropped: 0.62 },
  detail: { min: 0.8, cropped: 0.9 },
};
const NARROW_PX = 500;
/** Cropping hides a part of the diagram, so it has to enlarge the rest by at least this factor. */
const MIN_ENLARGEMENT = 1.25;

/**
 * How a large diagram is zoomed. `detail` is for pages on which users choose elements, and so must be able to read the labels.
 */
export type Framing = keyof typeof SCALES;

/**
 * Zooms and scrolls the canvas to show the whole diagram, or a readable part of it.
 * @param subjects the shapes that must stay visible if only a part is shown
 */
export function fit(canvas: CanvasService, subjects: readonly Box[], framing: Framing): void {
  canvas.resized();
  const { inner, outer } = canvas.viewbox();
  const { width, height } = outer;
  if (width === 0 || height === 0 || inner.width === 0 || inner.height === 0) return;
  const edge = width < NARROW_PX ? 12 : 28;
  const scaleFor = (box: Box) =>
    Math.min((width - 2 * edge) / box.width, (height - 24) / box.height, MAX_SCALE);
  const { min, cropped } = SCALES[framing];
  const all = subjects.length === 0 ? undefined : subjects.reduce(enclosing);
  const whole = scaleFor(inner);
  const part = Math.min(cropped, all === undefined ? cropped : scaleFor(all));
  const isCropped =
    whole < min && (framing === 'detail' || (all !== undefined && part >= whole * MIN_ENLARGEMENT));
  const scale = isCropped ? part : whole;
  const center = isCropped
    ? readableCenter(inner, { width: width / scale, height: height / scale }, edge / scale, all)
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

/**
 * Clamps the view's center on one axis, so that the view stays inside the diagram. Returns the diagram's middle if the whole
 * diagram fits.
 */
function within(at: number, start: number, length: number, view: number, edge: number): number {
  if (length + 2 * edge <= view) return start + length / 2;
  return Math.max(start + view / 2 - edge, Math.min(at, start + length - view / 2 + edge));
}
