/** Which part of a picture is shown: all of it, or what matters at a size that can be read. */
import type { Box, CanvasService, RegistryService } from './services.js';

const MAX_SCALE = 1.15;
/** A diagram that would be smaller than `min` as a whole is cropped, and shown at the scale `cropped`. */
const SCALES = {
  whole: { min: 0, cropped: 0 },
  overview: { min: 0.55, cropped: 0.62 },
  detail: { min: 0.8, cropped: 0.9 },
};
const NARROW_PX = 500;

/** `detail` is for pages on which people choose elements by their labels. */
export type Framing = keyof typeof SCALES;

export function fit(
  canvas: CanvasService,
  registry: RegistryService,
  focus: string | undefined,
  framing: Framing,
): void {
  canvas.resized();
  const { inner, outer } = canvas.viewbox();
  const { width, height } = outer;
  if (width === 0 || height === 0 || inner.width === 0 || inner.height === 0) return;
  const edge = width < NARROW_PX ? 12 : 28;
  const whole = Math.min((width - 2 * edge) / inner.width, (height - 24) / inner.height, MAX_SCALE);
  const isCropped = whole < SCALES[framing].min;
  const scale = isCropped ? SCALES[framing].cropped : whole;
  const center = isCropped
    ? readableCenter(inner, { width: width / scale, height: height / scale }, edge / scale, focusOf())
    : { x: inner.x + inner.width / 2, y: inner.y + inner.height / 2 };
  canvas.viewbox({
    x: center.x - width / scale / 2,
    y: center.y - height / scale / 2,
    width: width / scale,
    height: height / scale,
  });

  function focusOf(): Box | undefined {
    return focus === undefined ? undefined : registry.get(focus);
  }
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
