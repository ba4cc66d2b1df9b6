/** Durations as messages and JSON bodies show them. */
import { expect, test } from 'vitest';
import { isoDuration } from '../src/iso-duration.js';

test.each([
  [15_000, 'PT15S'],
  [500, 'PT0.5S'],
  [60_000, 'PT1M'],
  [3_661_001, 'PT1H1M1.001S'],
  [0, 'PT0S'],
  [-90_000, 'PT-1M-30S'],
])('%i ms is written %s', (durationMs, text) => {
  expect(isoDuration(durationMs)).toBe(text);
});
