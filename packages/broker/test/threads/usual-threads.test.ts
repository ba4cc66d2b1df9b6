import { expect, test } from 'vitest';
import { usualThreads } from '../../src/threads/thread-pool.js';

test.each([
  [0.5, 1, 0],
  [2, 1, 0],
  [2.5, 2, 2],
  [8, 7, 7],
])(
  'given %d cores, then a broker alone has %d threads of partitions, and one of several %d',
  (cores, ...threads) => {
    expect([usualThreads(cores, false), usualThreads(cores, true)]).toEqual(threads);
  },
);
