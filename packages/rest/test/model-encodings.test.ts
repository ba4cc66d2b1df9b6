import { expect, it, onTestFinished } from 'vitest';
import { taskProcess } from '@grevy/test-support/models/task-process';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { send } from '@grevy/test-support/rest/rest-calls';

it('returns a model that was deployed in ISO-8859-1 as UTF-8 that says so', async () => {
  const server = await startEmbeddedApi({ partitionCount: 1 });
  onTestFinished(() => server.stop());
  const xml = taskProcess('order', [['check', 'Größe prüfen']]);
  const form = new FormData();
  form.append(
    'resources',
    new Blob([Buffer.from(xml.replace('UTF-8', 'ISO-8859-1'), 'latin1')]),
    'order.bpmn',
  );
  await fetch(`http://${server.restAddress}/v2/deployments`, { method: 'POST', body: form });
  const { body } = await send(server, 'POST', '/process-instances', {
    body: { processDefinitionId: 'order' },
  });
  const { processDefinitionKey } = body as { processDefinitionKey: string };

  const response = await fetch(
    `http://${server.restAddress}/v2/process-definitions/${processDefinitionKey}/xml`,
  );

  expect(await response.text()).toBe(xml);
});
