/** A finding of the explorer. */
// @module-tag long
import { expect, test } from 'vitest';
import { runScenario } from '../../src/explorer/exploration.js';

const MODEL = `process order
  check: userTask in.x="=2"
  start: startEvent onMessage=claimed
  flow: start -> check
`;

const call = (id: number, operation: string, parts: object) => ({
  id,
  kind: 'call',
  caller: 'administrator',
  request: { api: 'rest', operation, ...parts },
});

test('a removal that is sent twice leaves the outer variable of that name', async () => {
  const files = [{ name: 'order.bpmn', text: MODEL }];
  const run = runScenario({
    seed: 68485651,
    installation: { brokers: 1, partitions: 1, hasAuthorizations: false, hasTenants: false },
    steps: [
      { id: 38, kind: 'deploy', caller: 'administrator', api: 'grpc', tenantId: '<default>', files },
      call(42, 'POST /messages/correlation', { body: { name: 'claimed' } }),
      call(46, 'PUT /element-instances/{elementInstanceKey}/variables', {
        path: { elementInstanceKey: '$42.processInstance.0' },
        body: { variables: { x: 1 } },
      }),
      call(90, 'POST /grevy/element-instances/{elementInstanceKey}/variable-edits', {
        path: { elementInstanceKey: '$42.elementInstance.1' },
        body: { edits: [{ path: 'x', unset: true }] },
      }),
    ],
  });

  await expect(run).resolves.toBeUndefined();
});
