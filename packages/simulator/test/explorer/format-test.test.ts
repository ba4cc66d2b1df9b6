/** A printed test has to run the scenario that failed. */
import { runInThisContext } from 'node:vm';
import { expect, test } from 'vitest';
import type { Scenario } from '../../src/explorer/scenario.js';
import { formatTest } from '../../src/explorer/shrinking/format-test.js';

test('given texts with quotes, backslashes and line breaks, then the printed scenario equals the given one', () => {
  const body = JSON.parse(
    String.raw`{"__proto__": 1, "a-b": ["it's", "\\\"", "\u0000\r", null, 1.5, {}], "$eq": []}`,
  );
  const text = 'process order\n  note: task name="`${x}` \\n $7.job.0"';
  const scenario: Scenario = {
    seed: 5,
    installation: { brokers: 1, partitions: 2, hasAuthorizations: true, hasTenants: false },
    steps: [
      { id: 1, kind: 'deploy', caller: 'ann', api: 'rest', files: [{ name: 'order.bpmn', text }] },
      { id: 4, kind: 'call', caller: 'bob', request: { api: 'grpc', operation: 'CompleteJob', body } },
    ],
  };

  const source = formatTest(scenario, "the caller's rule");

  const literal = /runScenario(\(.*\));\n\n/s.exec(source)?.[1] ?? '';
  expect(JSON.stringify(runInThisContext(literal))).toBe(JSON.stringify(scenario));
  expect(source).toContain(String.raw`test('the caller\'s rule', `);
  expect(source).toContain('`process order\n  note: task');
});
