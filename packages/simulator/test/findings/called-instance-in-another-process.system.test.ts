/** A finding of the explorer. */
import { expect, test } from 'vitest';
import { runScenario } from '../../src/explorer/exploration.js';

test('a call activity keeps its called instance after that was migrated to another process', async () => {
  const run = runScenario({
    seed: 16782866,
    installation: { brokers: 1, partitions: 1, hasAuthorizations: false, hasTenants: true },
    steps: [
      {
        id: 3,
        kind: 'call',
        caller: 'administrator',
        request: { api: 'rest', operation: 'POST /tenants', body: { tenantId: 'acme', name: 'acme' } },
      },
      {
        id: 4,
        kind: 'call',
        caller: 'administrator',
        request: {
          api: 'rest',
          operation: 'PUT /tenants/{tenantId}/users/{username}',
          path: { tenantId: 'acme', username: 'administrator' },
        },
      },
      {
        id: 28,
        kind: 'deploy',
        caller: 'administrator',
        api: 'rest',
        tenantId: 'acme',
        files: [
          {
            name: 'order.bpmn',
            text: `process order
  startEvent1: startEvent
  flow1: startEvent1 -> callActivity1
  callActivity1: callActivity calls=claim
`,
          },
        ],
      },
      {
        id: 38,
        kind: 'deploy',
        caller: 'administrator',
        api: 'grpc',
        tenantId: 'acme',
        files: [
          {
            name: 'claim.bpmn',
            text: `process claim listeners=start:=item
  startEvent1: startEvent
`,
          },
        ],
      },
      {
        id: 45,
        kind: 'call',
        caller: 'administrator',
        request: {
          api: 'rest',
          operation: 'POST /process-instances',
          body: { processDefinitionKey: '$28.processDefinition.0', tenantId: 'acme' },
        },
      },
      {
        id: 50,
        kind: 'call',
        caller: 'administrator',
        request: {
          api: 'rest',
          operation: 'POST /grevy/process-instances/migration',
          body: {
            filter: { processDefinitionKey: '$38.processDefinition.0' },
            targetProcessDefinitionKey: '$28.processDefinition.0',
          },
        },
      },
    ],
  });

  await expect(run).resolves.toBeUndefined();
});
