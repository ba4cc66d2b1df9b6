// A task of the reader that reaches a limit says so.
// @module-tag long
import { modelToXml } from '@grevy/test-support/models/model-language';
import { expect, it } from 'vitest';
import { MAX_MODEL_WARNINGS } from '../src/limits.js';
import { runTask } from '../src/reader/reader-tasks.js';

const run = (name: string, input: unknown, expressionTimeoutMs?: number) =>
  runTask({ name, input, clock: { nowMs: 0, zone: 'UTC' }, expressionTimeoutMs }, Math.random);

it('gives an expression the budget of the setting', () => {
  const input = { expression: 'count(for n in 1..20000 return n * 2)', variables: '{}' };
  expect(run('evaluateExpression', input, 1).kind).toBe('failure');
  expect(run('evaluateExpression', input, 5_000)).toMatchObject({ kind: 'value', json: '20000' });
});

it.each([
  [MAX_MODEL_WARNINGS, 0],
  [MAX_MODEL_WARNINGS + 1, 1],
])('lists the first of %i mistakes, and says %i times that there may be more', (count, notes) => {
  const tasks = Array.from(
    { length: count },
    (_, n) => `t${n}: userTask native=true assignee="started by()"`,
  );
  const content = Buffer.from(modelToXml(['process p', 's: startEvent', ...tasks].join('\n')));

  const report = run('checkModels', [{ path: 'p.bpmn', name: 'p.bpmn', content }]);

  const countOf = (kind: string) => report.split(`"kind":"${kind}"`).length - 1;
  expect([countOf('missing-equals-sign'), countOf('incomplete')]).toEqual([MAX_MODEL_WARNINGS, notes]);
});
