// Which part of a diagram opens, beside the side panel of a laptop.
import { expect, it, vi } from 'vitest';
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

it('shows the tokens of a larger diagram, also if they are far apart', () => {
  expect([0, 4_000, 5_800].map(opened(9_000, 4_000, 5_800))).toEqual([false, true, true]);
  expect([0, 3_000, 8_000].map(opened(9_000, 8_000, 3_000))).toEqual([false, true, true]);
});

it('shows a larger diagram whole if its tokens span almost all of it', () => {
  expect([0, 8_900].map(opened(9_000, 8_000, 500))).toEqual([true, true]);
});

const box = (x: number, y: number, width = 100, height = 100) => ({ x, y, width, height });
const LARGE = box(0, 0, 9_000, 9_000);

it.each([
  ['a wide diagram whole', box(10, 20, 1_688, 100), [], 'whole', box(-46, -380, 1_800, 900)],
  ['a tall diagram whole', box(10, 20, 100, 852), [], 'whole', box(-840, -4, 1_800, 900)],
  ['the first corner without a focus', LARGE, [], 'detail', box(-31, -31, 1_000, 500)],
  ['the focus in the middle', LARGE, [box(2_000, 3_000)], 'detail', box(1_550, 2_800, 1_000, 500)],
  [
    'no more than a margin beyond the end',
    LARGE,
    [box(8_900, 8_900)],
    'detail',
    box(8_031, 8_531, 1_000, 500),
  ],
  ['a flat diagram at half height', box(0, 10, 9_000, 100), [], 'detail', box(-31, -190, 1_000, 500)],
  ['the margin of an almost flat diagram', box(0, 0, 9_000, 480), [], 'detail', box(-31, -31, 1_000, 500)],
  [
    'all tokens',
    LARGE,
    [box(2_000, 2_000), box(2_400, 2_752), box(2_100, 2_100)],
    'overview',
    box(1_350, 1_976, 1_800, 900),
  ],
  [
    'the token in an event sub-process far below the others',
    LARGE,
    [box(2_000, 2_000), box(2_000, 3_604)],
    'overview',
    box(250, 1_952, 3_600, 1_800),
  ],
  ['a smaller margin on a phone', box(0, 0, 376, 100), [], 'whole', box(-12, -175, 400, 450), { width: 400 }],
  ['nothing without a width', box(0, 0, 0, 100), [], 'whole', undefined],
  ['nothing without a height', box(0, 0, 100, 0), [], 'whole', undefined],
  ['nothing in a box without a width', LARGE, [], 'whole', undefined, { width: 0 }],
  ['nothing in a box without a height', LARGE, [], 'whole', undefined, { height: 0 }],
])('shows %s', (_name, inner, subjects, framing, expected, size = {}) => {
  const viewbox = vi.fn(() => ({ inner, outer: { width: 900, height: 450, ...size } }));
  fit({ resized: vi.fn(), viewbox }, subjects, framing);
  const [view] = viewbox.mock.lastCall;
  expect(view && box(...Object.values(view).map(Math.round))).toEqual(expected);
});
