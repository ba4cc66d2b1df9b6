import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { sideBySide } from './side-by-side.mjs';

/** Runs five items that each take some turns, and returns the slots that were busy as each began. */
async function busySlots(hasRoom: boolean) {
  const busy = new Set<number>();
  const seen = [];
  const work = async (item: string, { slot }) => {
    expect(busy).not.toContain(slot);
    seen.push([item, busy.add(slot).size]);
    for (let turn = 0; turn < 20; turn++) await nextTurn();
    busy.delete(slot);
  };
  await sideBySide([...'abcde'], work, 3, () => nextTurn(hasRoom));
  expect(busy.size).toBe(0);
  return seen.map((pair) => pair.join('')).join(' ');
}

test('an idle machine runs as many files as the limit allows', async () => {
  expect(await busySlots(true)).toMatch(/^a1 b2 c3 d[123] e[123]$/);
});

test('a busy machine runs every file, one after the other', async () => {
  expect(await busySlots(false)).toBe('a1 b1 c1 d1 e1');
});
