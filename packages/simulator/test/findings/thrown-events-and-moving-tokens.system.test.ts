/** Findings of the explorer. */
import { expect, test } from 'vitest';
import { runScenario } from '../../src/explorer/exploration.js';

test('a thrown signal interrupts a moving token at the same element on one partition and on three', async () => {
  const run = runScenario({
    seed: 48724121,
    installation: { brokers: 1, partitions: 1, hasAuthorizations: false, hasTenants: false },
    steps: [
      {
        id: 30,
        kind: 'deploy',
        caller: 'administrator',
        api: 'grpc',
        tenantId: '<default>',
        files: [
          {
            name: 'claim.bpmn',
            text: `process claim
  startEvent1: startEvent
  flow1: startEvent1 -> intermediateCatchEvent1
  intermediateCatchEvent1: intermediateCatchEvent signal=alarm
  flow3: intermediateCatchEvent1 -> intermediateThrowEvent2
  intermediateThrowEvent2: intermediateThrowEvent signal=closed
`,
          },
        ],
      },
      {
        id: 65,
        kind: 'deploy',
        caller: 'administrator',
        api: 'grpc',
        tenantId: '<default>',
        files: [
          {
            name: 'order.bpmn',
            text: `process order
  startEvent1: startEvent
  flow1: startEvent1 -> intermediateThrowEvent1
  callActivity1: callActivity calls=claim
  intermediateThrowEvent1: intermediateThrowEvent signal=alarm
  flow4: intermediateThrowEvent1 -> callActivity1
  boundaryEvent1: boundaryEvent attachedTo=callActivity1 cancelActivity=true signal=closed
`,
          },
        ],
      },
      {
        id: 68,
        kind: 'call',
        caller: 'administrator',
        request: {
          api: 'grpc',
          operation: 'CreateProcessInstance',
          body: { bpmnProcessId: 'claim', version: -1 },
        },
      },
      {
        id: 71,
        kind: 'call',
        caller: 'administrator',
        request: {
          api: 'grpc',
          operation: 'CreateProcessInstance',
          body: { processDefinitionKey: '$65.processDefinition.0' },
        },
      },
    ],
  });

  await expect(run).resolves.toBeUndefined();
});

test('an instance receives the message of its own last step on one partition and on three', async () => {
  const text = `process order
  start: startEvent
  pack: serviceTask type=pack
  publish: intermediateThrowEvent messageThrow=paid publishes="=key"
  flow1: start -> pack
  flow2: pack -> publish
  onPaid: subProcess triggeredByEvent=true {
    received: startEvent interrupting=false onMessage=paid correlationKey="=key"
  }
`;
  const caller = 'administrator';
  const call = (id, operation, body) => ({
    id,
    kind: 'call',
    caller,
    request: { api: 'grpc', operation, body },
  });
  const run = runScenario({
    seed: 48725269,
    installation: { brokers: 1, partitions: 1, hasAuthorizations: false, hasTenants: false },
    steps: [
      {
        id: 1,
        kind: 'deploy',
        caller,
        api: 'grpc',
        tenantId: '<default>',
        files: [{ name: 'order.bpmn', text }],
      },
      call(2, 'CreateProcessInstance', { bpmnProcessId: 'order', version: -1, variables: '{"key":"k"}' }),
      call(3, 'CompleteJob', { jobKey: '$2.job.0' }),
    ],
  });

  await expect(run).resolves.toBeUndefined();
});
