// Which part of a diagram opens, beside the side panel of a laptop.
import { expect, it } from 'vitest';
import { fit } from '../src/diagram/fit.js';

function opened(width: number, ...tokensAt: number[]) {
  let view;
  const sizes = { inner: { x: 0, y: 0, width, height: 300 }, outer: { width: 896, height: 360 } };
  const canvas = { resized: () => undefined, viewbox: (box) => (box === undefined ? sizes : (view = box)) };
  fit(
    canvas,
    tokensAt.map((x) => ({ x, y: 100, width: 100, height: 80 })),
    'overview',
  );
  return (x: number) => view.x <= x && x + 100 <= view.x + view.width;
}

it('shows a row of 15 elements whole, and any diagram without tokens', () => {
  expect([0, 2_200].map(opened(2_300, 200))).toEqual([true, true]);
  expect([0, 8_900].map(opened(9_000))).toEqual([true, true]);
});

it('shows the tokens of a larger diagram, or the first if they are far apart', () => {
  expect([0, 4_000, 5_800].map(opened(9_000, 4_000, 5_800))).toEqual([false, true, true]);
  expect([0, 8_000].map(opened(9_000, 8_000, 0))).toEqual([false, true]);
});
