// The searches of regular expressions count against the budget of their evaluation.
import { expect, it } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { compile } from '../../src/index.js';

const evaluate = (text, budget) =>
  compile(text).expression.evaluate(() => undefined, { nowMs: 0, zone: 'UTC', random: () => 0, budget });
const SLOW = `"${'a'.repeat(12)}!", "(a+)+\\\\1b"`;

tableTest([`matches(${SLOW})`, `replace(${SLOW}, "")`, `split(${SLOW})`, `extract(${SLOW})`])(
  'does not let a loop repeat %s without end',
  (search) => {
    expect(evaluate(search, { steps: 200_000 }).ok).toBe(true);
    expect(
      evaluate(`for i in 1..100 return ${search.replace('!"', '!" + string(i)')}`, { steps: 200_000 })
        .failure,
    ).toContain('more steps than its budget');
  },
);

it('counts a search that ends at its own limit', { tags: 'long' }, () => {
  const budget = { steps: 1_000_000 };

  expect(evaluate(`matches("${'a'.repeat(40)}!", "(a+)+\\\\1b")`, budget).ok).toBe(false);
  expect(budget.steps).toBeLessThan(900_000);
});
