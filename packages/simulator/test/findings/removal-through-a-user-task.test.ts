/** A finding of the explorer. */
// @module-tag long
import { expect, test } from 'vitest';
import { runScenario } from '../../src/explorer/exploration.js';

test('the events show the removal of a variable through a user task', async () => {
  const run = runScenario({
    seed: 52027,
    installation: { brokers: 1, partitions: 1, hasAuthorizations: false, hasTenants: false },
    steps: [
      {
        id: 29,
        kind: 'deploy',
        caller: 'administrator',
        api: 'grpc',
        tenantId: '<default>',
        files: [
          {
            name: 'claim.bpmn',
            text: `process claim
  startEvent1: startEvent
  userTask1: userTask native=true
  flow1: startEvent1 -> userTask1
`,
          },
        ],
      },
      {
        id: 69,
        kind: 'call',
        caller: 'administrator',
        request: {
          api: 'rest',
          operation: 'POST /process-instances',
          body: { processDefinitionId: 'claim', variables: { x: 0 } },
          idempotencyKey: 'start-8',
        },
      },
      {
        id: 82,
        kind: 'call',
        caller: 'administrator',
        request: {
          api: 'rest',
          operation: 'POST /grevy/element-instances/{elementInstanceKey}/variable-edits',
          path: { elementInstanceKey: '$69.elementInstance.1' },
          body: { edits: [{ path: 'x', unset: true }] },
        },
      },
    ],
  });

  await expect(run).resolves.toBeUndefined();
});
