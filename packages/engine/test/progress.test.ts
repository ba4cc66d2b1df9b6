// A cluster sends its heartbeats from these reports while one command blocks the thread (ADR 35).
import { compile } from '@grevy/feel';
import { expect, it, vi } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { EngineState } from '../src/index.js';
import { ExpressionBudget } from '../src/kernel/expression-budget.js';
import { READS_PER_PROGRESS_REPORT } from '../src/limits.js';

it('reports progress while the state is read', () => {
  const onProgress = vi.fn();
  const { jobs, variables } = new EngineState(1, { onProgress });

  for (let key = 0; key < READS_PER_PROGRESS_REPORT; key++) {
    jobs.get(key);
    variables.singles.get(key);
  }

  expect(onProgress).toHaveBeenCalledTimes(2);
});

tableTest([100, 1_000_000])('reports progress during expressions of %i iterations', (count) => {
  const onProgress = vi.fn();
  const budget = new ExpressionBudget({ expressionTimeoutMs: 100 }, () => undefined, onProgress);
  const { expression } = compile(`every i in 1..${count} satisfies i > 0`);

  while (!budget.isSpent) expression.evaluate(() => undefined, { nowMs: 0, zone: 'UTC', budget });

  expect(onProgress).toHaveBeenCalledTimes(9);
});
