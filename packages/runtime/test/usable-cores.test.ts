import { expect, it } from 'vitest';
import { coresOfQuota } from '../src/usable-cores.js';

it.each([
  ['200000 100000\n', 2],
  ['50000 100000\n', 0.5],
  ['max 100000\n', Infinity],
  ['', Infinity],
])('counts the cores of the quota %j as %d', (text, cores) => {
  expect(coresOfQuota(text)).toBe(cores);
});
