import { expect, test } from 'vitest';
import { LAWS } from '../../e2e/areas.mjs';
import { selectForCi } from './ci-selection.mjs';

const OF_LAWS = Object.values(LAWS);
const TWIN = 'e2e/pages/provider/tasks.test.ts';
const TIMES = { quick: 5, short: 10, medium: 20, long: 40, other: 10, another: 10, [TWIN]: 10 };

/** @param freeSeconds what the laws and the quick file leave of the budget */
const selectionOf = (freeSeconds: number, given = {}) =>
  selectForCi({
    files: [...OF_LAWS, ...Object.keys(TIMES)],
    times: { ...TIMES, ...Object.fromEntries(OF_LAWS.map((path) => [path, 100])) },
    budgetSeconds: 100 * OF_LAWS.length + 5 + freeSeconds,
    ...{ changes: [], affected: ['long', 'medium', 'short'], commit: 'a' },
    ...given,
  });

test('the laws and the quick files run even if they exceed the budget', () => {
  expect(selectionOf(-500).selected).toEqual({
    laws: OF_LAWS,
    quick: ['quick'],
    affected: [],
    'in rotation': [],
  });
});

test('affected files run shortest first, and the run names all that it leaves out', () => {
  const { selected, leftOut } = selectionOf(35);

  expect(selected).toMatchObject({ affected: ['short', 'medium'], 'in rotation': [] });
  expect(leftOut).toEqual({ affected: ['long'], 'not affected': ['other', 'another', TWIN] });
});

test('a test file that has changed comes before shorter ones', () => {
  expect(selectionOf(50, { changes: ['long'] }).selected.affected).toEqual(['long', 'short']);
});

test('the remaining time goes to the other files in rotation, but not to a twin', () => {
  const rotated = [...'abcdefgh'].map((commit) => selectionOf(80, { commit }).selected['in rotation'].join());

  expect(new Set(rotated)).toEqual(new Set(['other', 'another']));
  expect(selectionOf(10, { affected: [TWIN] }).selected.affected).toEqual([TWIN]);
});
