/** A client's message can make a process publish another message with the same name, in the same batch. */
import { expect, test } from 'vitest';
import { runScenario } from '../../src/explorer/exploration.js';
import { ADMINISTRATOR } from '../../src/explorer/product.js';

const call = (operation, fields) => ({
  kind: 'call',
  caller: ADMINISTRATOR,
  request: { api: 'rest', operation, ...fields },
});

test(
  "a message that a process passes on does not have the client's name as its sender",
  { tags: 'long' },
  async () => {
    const text = `process order
    start: startEvent
    wait: receiveTask message=paid correlationKey="=key"
    passOn: sendTask message=paid publishes="=key"
    f1: start -> wait
    f2: wait -> passOn`;
    const start = call('POST /process-instances', {
      body: { processDefinitionId: 'order', variables: { key: 'k' } },
    });
    const steps = [
      { kind: 'deploy', caller: ADMINISTRATOR, api: 'rest', files: [{ name: 'order.bpmn', text }] },
      start,
      start,
      call('POST /messages/publication', { body: { name: 'paid', correlationKey: 'k' } }),
    ].map((action, index) => ({ id: index + 1, ...action }));
    const installation = { brokers: 1, partitions: 1, hasAuthorizations: true, hasTenants: false };

    await expect(runScenario({ seed: 1, installation, steps })).resolves.toBeUndefined();
  },
);
