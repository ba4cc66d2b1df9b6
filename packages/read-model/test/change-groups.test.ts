// Equal changes that follow one another closely are one group.
import { expect, it } from 'vitest';
import { ChangeGroups } from '../src/merging/change-groups.js';

function grouped(...changes: readonly (readonly [likeness: string, second: number, instance: number])[]) {
  const groups = new ChangeGroups();
  for (const [likeness, second, instance] of changes) {
    const ms = second * 1_000;
    groups.add({ likeness, newestMs: ms, oldestMs: ms, count: 1, instanceKeys: [instance] });
  }
  return groups;
}

it('joins equal changes across others, until there is a pause', () => {
  const groups = grouped(
    ['retry', 51, 1],
    ['job', 50, 1],
    ['retry', 42, 2],
    ['retry', 33, 2],
    ['retry', 20, 3],
  );

  expect(groups.all().map(({ likeness, count, instanceKeys }) => [likeness, count, instanceKeys])).toEqual([
    ['retry', 3, [1, 2]],
    ['job', 1, [1]],
    ['retry', 1, [3]],
  ]);
});

it('calls groups complete only when no earlier change can join them', () => {
  const groups = grouped(['retry', 51, 1], ['job', 50, 1], ['retry', 45, 2]);

  expect(groups.hasComplete(2, 38_000)).toBe(false);
  expect(groups.hasComplete(2, 34_000)).toBe(true);
  expect(groups.hasComplete(3, 0)).toBe(false);
});
