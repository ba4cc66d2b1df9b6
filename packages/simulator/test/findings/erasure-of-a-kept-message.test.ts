/** A finding of the explorer. */
// @module-tag long
import { expect, test } from 'vitest';
import { runScenario } from '../../src/explorer/exploration.js';

const ORDER = `process order
  start: startEvent
  paid: receiveTask message=paid correlationKey="=id"
  flow: start -> paid
`;

const call = (id, operation, body, instance?) => ({
  id,
  kind: 'call',
  caller: 'administrator',
  request: { api: 'rest', operation, body, ...(instance && { path: { processInstanceKey: instance } }) },
});
const start = (id) =>
  call(id, 'POST /process-instances', { processDefinitionId: 'order', variables: { id: 'b' } });
const erase = (id, instance) =>
  call(
    id,
    'POST /grevy/process-instances/{processInstanceKey}/erasure',
    { includeWaitingMessages: true },
    instance,
  );

// The first order receives the message. Its erasure keeps that message, because the second order is still running.
test.each([1, 3])(
  'a kept message is erased with the next case that awaited it, on %i brokers',
  async (brokers) => {
    const files = [{ name: 'order.bpmn', text: ORDER }];
    const run = runScenario({
      seed: 19510732,
      installation: { brokers, partitions: 3, hasAuthorizations: false, hasTenants: false },
      steps: [
        { id: 1, kind: 'deploy', caller: 'administrator', api: 'grpc', tenantId: '<default>', files },
        call(2, 'POST /messages/publication', { name: 'paid', correlationKey: 'b', timeToLive: 3_600_000 }),
        start(3),
        start(4),
        erase(5, '$3.processInstance.0'),
        call(6, 'POST /process-instances/{processInstanceKey}/cancellation', {}, '$4.processInstance.0'),
        erase(7, '$4.processInstance.0'),
      ],
    });

    await expect(run).resolves.toBeUndefined();
  },
);
