// An event that a webhook could not read is a problem, although its connector is up.
import { send } from '@grevy/test-support/rest/rest-calls';
import { apiForTest } from '@grevy/test-support/server/configured-api';
import { expect, it } from 'vitest';

it('lists the problem that a listener reports for its events', async () => {
  const api = await apiForTest({});
  const eventProblem = 'An event was rejected.';
  const listener = {
    type: 'io.camunda:webhook:1',
    tenantId: '<default>',
    processDefinitionId: 'notice',
    elements: [{ elementId: 'start', version: 1 }],
    events: [],
    eventProblem,
  };

  await send(api, 'POST', '/grevy/connectors/reports', {
    body: { runtimeId: 'a', host: 'a', listeners: [listener] },
  });

  expect((await send(api, 'GET', '/grevy/connectors')).body.items).toMatchObject([{ state: 'UP' }]);
  await expect
    .poll(async () => (await send(api, 'GET', '/grevy/problems')).body.items, { timeout: 30_000 })
    .toMatchObject([{ kind: 'inbound-connectors', elementId: 'start', errorMessage: eventProblem }]);
});
