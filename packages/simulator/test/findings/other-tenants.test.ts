/** What a caller gets who has a permission, but does not belong to every tenant. */
import { expect, test } from 'vitest';
import { runScenario } from '../../src/explorer/exploration.js';
import { accessOracle } from '../../src/explorer/oracles/access/access-oracle.js';
import { ADMINISTRATOR } from '../../src/explorer/product.js';

const call = (operation, fields, caller = ADMINISTRATOR) => ({
  kind: 'call',
  caller,
  request: { api: 'rest', operation, ...fields },
});
const user = (username) => call('POST /users', { body: { username, password: username } });
const member = (tenantId, username) =>
  call('PUT /tenants/{tenantId}/users/{username}', { path: { tenantId, username } });
const grant = (resourceType, permission) =>
  call('POST /authorizations', {
    body: { ownerType: 'USER', ownerId: 'cy', resourceType, permissionTypes: [permission], resourceId: '*' },
  });
const deploy = (tenantId) => ({
  kind: 'deploy',
  caller: ADMINISTRATOR,
  api: 'rest',
  tenantId,
  files: [
    {
      name: 'order.bpmn',
      text: 'process order\nstart: startEvent\ntask: userTask candidateUsers=dee\nflow: start -> task',
    },
  ],
});

/** Returns the last response. @throws Error if the oracle of permissions has a finding */
async function lastResponse(...actions) {
  const steps = [user('cy'), member('<default>', 'cy'), ...actions].map((action, index) => ({
    id: index + 1,
    ...action,
  }));
  const installation = { brokers: 1, partitions: 1, hasAuthorizations: true, hasTenants: true };
  let last;
  const listener = () => ({ afterCall: ({ response }) => void (last = response) });
  await runScenario({ seed: 1, installation, steps }, [accessOracle, listener]);
  return last;
}

test('a problem does not tell a reader of instances that a user exists outside of the tenant', async () => {
  const { body } = await lastResponse(
    user('dee'),
    grant('PROCESS_DEFINITION', 'READ_PROCESS_INSTANCE'),
    deploy('<default>'),
    call('POST /process-instances', { body: { processDefinitionId: 'order', tenantId: '<default>' } }),
    call('GET /grevy/problems', {}, 'cy'),
  );

  expect(body.items).toMatchObject([
    { errorMessage: 'No known user of the tenant ‘<default>’ has the username ‘dee’.' },
  ]);
});

test('a hold is not lifted by a caller who lacks a tenant with definitions', async () => {
  const { status } = await lastResponse(
    call('POST /tenants', { body: { tenantId: 'acme', name: 'acme' } }),
    member('acme', ADMINISTRATOR),
    grant('AUTHORIZATION', 'CREATE'),
    deploy('acme'),
    call('POST /grevy/import/hold/lift', {}, 'cy'),
  );

  expect(status).toBe(403);
});
