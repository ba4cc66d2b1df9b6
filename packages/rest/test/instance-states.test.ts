import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { expect, it, onTestFinished } from 'vitest';

it('groups instances by the types of the requested values, and tells nothing of masked ones', async () => {
  const server = await startEmbeddedApi({ partitionCount: 1, maskedVariables: ['card'] });
  onTestFinished(() => server.stop());
  await deployed(server, modelToXml('process p\ns: startEvent\nt: serviceTask type=work\nf: s -> t'));
  for (const variables of [
    { order: { id: 1 }, card: { pin: 1 } },
    { order: { text: 'x'.repeat(100_000), id: 2 }, card: {}, other: 1 },
    { order: [] },
  ])
    await send(server, 'POST', '/process-instances', { body: { processDefinitionId: 'p', variables } });
  const [{ processDefinitionKey }] = (await send(server, 'GET', '/grevy/running-versions?tenantId=<default>'))
    .body.items;

  const { body } = await send(
    server,
    'POST',
    `/grevy/process-definitions/${processDefinitionKey}/instance-states`,
    {
      body: { paths: [['order'], ['order', 'id'], ['card'], ['card', 'pin'], []] },
    },
  );

  expect(
    body.items.map(({ count, values }) => [
      count,
      ...values.map(({ path, type }) => `${path.join('.')} ${type}`),
    ]),
  ).toEqual([
    [2, 'card unknown', 'order object', 'order.id number'],
    [1, 'order list'],
  ]);
});
