import { expect, it } from 'vitest';
import { numberText } from '../src/format/numbers.js';

it.each([0, 999, 1_000, -123, -123_456, 10_000_000, 1_234.5678])(
  'writes %d as the platform does',
  (value) => {
    expect(numberText(value)).toBe(new Intl.NumberFormat('en-US').format(value));
  },
);
