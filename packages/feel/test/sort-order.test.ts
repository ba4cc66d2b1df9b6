// The expected comparisons were recorded from `List.sort` of Java 25.
import { expect, test } from 'vitest';
import { sortedAsInJava } from '../src/builtins/sort-order.js';

test.each([
  [[5, 4, 2, 7, 1, 4], '4?5 2?4 7?2 7?4 7?5 1?5 1?4 1?2 4?4 4?7 4?5', [1, 2, 4, 4, 5, 7]],
  [[1, 3, 3, 2, 9, 0], '3?1 3?3 2?3 2?3 2?1 9?3 9?3 0?3 0?2 0?1', [0, 1, 2, 3, 3, 9]],
])('sorts %j with the comparisons of Java', (list, expectedComparisons, expected) => {
  const comparisons: string[] = [];

  const sorted = sortedAsInJava(list, (left, right) => {
    comparisons.push(`${left}?${right}`);
    return left - right;
  });

  expect([comparisons.join(' '), sorted]).toEqual([expectedComparisons, expected]);
});
