/** The condition of a move compares keys, which have no order across partitions. */
import { expect, test } from 'vitest';
import { runScenario } from '../../src/explorer/exploration.js';
import { ADMINISTRATOR } from '../../src/explorer/product.js';

const call = (operation, fields) => ({
  kind: 'call',
  caller: ADMINISTRATOR,
  request: { api: 'rest', operation, ...fields },
});

test.each([
  ['its own token', '$2.elementInstance.1', 200],
  ['a newer instance', '$3.processInstance.0', 409],
])('a move whose maxSourceKey is the key of %s', async (_, maxSourceKey, status) => {
  const text = 'process order\nstart: startEvent\npay: serviceTask type=pay\nflow: start -> pay';
  const start = call('POST /process-instances', { body: { processDefinitionId: 'order' } });
  const move = { sourceElementInstruction: { sourceElementId: 'pay' }, targetElementId: 'pay' };
  const steps = [
    { kind: 'deploy', caller: ADMINISTRATOR, api: 'rest', files: [{ name: 'order.bpmn', text }] },
    start,
    start,
    call('POST /grevy/process-instances/{processInstanceKey}/modification', {
      path: { processInstanceKey: '$2.processInstance.0' },
      query: { maxSourceKey },
      body: { moveInstructions: [move] },
    }),
  ].map((action, index) => ({ id: index + 1, ...action }));
  const installation = { brokers: 1, partitions: 1, hasAuthorizations: false, hasTenants: false };
  const statuses = [];

  await runScenario({ seed: 1, installation, steps }, [
    () => ({ afterCall: ({ response }) => void statuses.push(response.status) }),
  ]);

  expect(statuses.at(-1)).toBe(status);
});
