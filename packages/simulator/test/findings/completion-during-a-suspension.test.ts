/** A finding of the explorer. */
// @module-tag long
import { expect, test } from 'vitest';
import { repeatScenario } from '../../src/explorer/exploration.js';

const ORDER = `process order
  start: startEvent
  check: userTask
  flow1: start -> check
`;

const call = (id, caller, operation, request) => ({
  id,
  kind: 'call',
  caller,
  request: { api: 'rest', operation, body: {}, ...request },
});
const instance = { path: { processInstanceKey: '$4.processInstance.0' } };

test('an export names the user who has completed a suspended task, and not the one who has resumed it', async () => {
  const { finding, effectiveSteps } = await repeatScenario({
    seed: 762668712,
    installation: { brokers: 1, partitions: 1, hasAuthorizations: true, hasTenants: false },
    steps: [
      call(1, 'administrator', 'POST /users', { body: { username: 'clerk', password: 'clerk' } }),
      call(2, 'administrator', 'PUT /roles/{roleId}/users/{username}', {
        path: { roleId: 'admin', username: 'clerk' },
      }),
      {
        id: 3,
        kind: 'deploy',
        caller: 'administrator',
        api: 'rest',
        tenantId: '<default>',
        files: [{ name: 'order.bpmn', text: ORDER }],
      },
      call(4, 'administrator', 'POST /process-instances', { body: { processDefinitionId: 'order' } }),
      call(5, 'clerk', 'POST /jobs/activation', {
        body: { type: 'io.camunda.zeebe:userTask', timeout: 5000, maxJobsToActivate: 1 },
      }),
      call(6, 'administrator', 'POST /process-instances/{processInstanceKey}/suspension', instance),
      call(7, 'clerk', 'POST /jobs/{jobKey}/completion', { path: { jobKey: '$4.job.0' } }),
      call(8, 'administrator', 'POST /process-instances/{processInstanceKey}/resumption', instance),
      { id: 9, kind: 'inspect' },
    ],
  });

  expect(effectiveSteps).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
  expect(finding).toBeUndefined();
});
