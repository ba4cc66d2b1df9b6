/** A creation that awaits its result is rejected like any other creation. */
import { expect, test } from 'vitest';
import { repeatScenario } from '../../src/explorer/exploration.js';
import type { CreateOracle } from '../../src/explorer/oracle.js';

const MODEL = `process order
  start: startEvent
  pay: serviceTask type=work
  f1: start -> pay
  handler: subProcess triggeredByEvent=true {
    changed: startEvent onMessage=changed correlationKey="=key"
  }`;

test('given a scope that cannot subscribe, then a creation that awaits the result is an invalid argument', async () => {
  const statuses: (number | string)[] = [];
  const listener: CreateOracle = () => ({ afterCall: ({ response }) => void statuses.push(response.status) });
  const body = {
    request: { bpmnProcessId: 'order', version: -1, startInstructions: [{ elementId: 'pay' }] },
  };

  await repeatScenario(
    {
      seed: 1,
      installation: { brokers: 1, partitions: 1, hasAuthorizations: false, hasTenants: false },
      steps: [
        {
          id: 1,
          kind: 'deploy',
          caller: 'administrator',
          api: 'grpc',
          files: [{ name: 'order.bpmn', text: MODEL }],
        },
        {
          id: 2,
          kind: 'call',
          caller: 'administrator',
          request: { api: 'grpc', operation: 'CreateProcessInstanceWithResult', body },
        },
      ],
    },
    [listener],
  );

  expect(statuses).toEqual(['OK', 'INVALID_ARGUMENT']);
});
