/** A finding of the explorer. */
import { expect, test } from 'vitest';
import { runScenario } from '../../src/explorer/exploration.js';

test('a task that is canceled during its creation stays hidden from the assignee of its model', async () => {
  const run = runScenario({
    seed: 478790329,
    installation: { brokers: 1, partitions: 1, hasAuthorizations: true, hasTenants: false },
    steps: [
      {
        id: 7,
        kind: 'call',
        caller: 'administrator',
        request: { api: 'rest', operation: 'POST /users', body: { username: 'ann', password: 'ann' } },
      },
      {
        id: 37,
        kind: 'call',
        caller: 'administrator',
        request: {
          api: 'rest',
          operation: 'POST /grevy/ready-roles',
          body: { role: 'requester', ownerType: 'USER', ownerId: 'ann' },
        },
      },
      {
        id: 38,
        kind: 'deploy',
        caller: 'administrator',
        api: 'rest',
        tenantId: '<default>',
        files: [
          {
            name: 'claim.bpmn',
            text: `process claim
  startEvent1: startEvent
  userTask1: userTask native=true
  flow1: startEvent1 -> userTask1
  flow2: userTask1 -> subProcess1
  subProcess1: subProcess {
    startEvent2: startEvent
    userTask2: userTask native=true assignee=ann
    flow3: startEvent2 -> intermediateThrowEvent1
    intermediateThrowEvent1: intermediateThrowEvent
    flow8: intermediateThrowEvent1 -> userTask2
  }
`,
          },
        ],
      },
      {
        id: 44,
        kind: 'call',
        caller: 'administrator',
        request: {
          api: 'rest',
          operation: 'POST /global-task-listeners',
          body: { id: 'audit', type: 'notify', eventTypes: ['all'] },
        },
      },
      {
        id: 47,
        kind: 'call',
        caller: 'ann',
        request: { api: 'rest', operation: 'POST /process-instances', body: {} },
      },
      {
        id: 101,
        kind: 'call',
        caller: 'administrator',
        request: {
          api: 'rest',
          operation: 'POST /process-instances',
          body: {
            processDefinitionKey: '$38.processDefinition.0',
            startInstructions: [{ elementId: 'userTask1' }, { elementId: 'intermediateThrowEvent1' }],
          },
        },
      },
      {
        id: 122,
        kind: 'call',
        caller: 'administrator',
        request: {
          api: 'rest',
          operation: 'POST /user-tasks/{userTaskKey}/completion',
          path: { userTaskKey: '$101.userTask.1' },
          body: {},
        },
      },
    ],
  });

  await expect(run).resolves.toBeUndefined();
});
