// What Camunda Modeler does to test one task of a diagram: it starts right there, and ends the instance behind it.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { taskProcess } from '@grevy/test-support/models/task-process';
import { startEmbeddedApi, type EmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';

let server: EmbeddedApi;

beforeAll(async () => {
  server = await startEmbeddedApi({ partitionCount: 1 });
});
afterAll(() => server.stop());

describe('testing one task', () => {
  it('starts an instance at the task, and ends it when the task is done', async () => {
    const tasks = [
      ['pick', 'pick'],
      ['pack', 'pack'],
      ['ship', 'ship'],
    ] as const;
    const deployment = (await (await deployed(server, taskProcess('order', tasks))).json()) as {
      deployments: readonly { processDefinition: { processDefinitionKey: string } }[];
    };
    const processDefinitionKey = deployment.deployments[0]?.processDefinition.processDefinitionKey;
    const created = await send(server, 'POST', '/process-instances', {
      body: {
        processDefinitionKey,
        variables: {},
        startInstructions: [{ elementId: 'pack' }],
        runtimeInstructions: [{ type: 'TERMINATE_PROCESS_INSTANCE', afterElementId: 'pack' }],
      },
    });
    const { processInstanceKey } = created.body as { processInstanceKey: string };
    const filter = { processInstanceKey };

    const found = await send(server, 'POST', '/process-instances/search', { body: { filter } });
    expect(found.body).toMatchObject({ items: [{ state: 'ACTIVE' }] });
    const searches = ['element-instances', 'jobs', 'message-subscriptions', 'user-tasks', 'variables'];
    for (const kind of searches) {
      expect(await send(server, 'POST', `/${kind}/search`, { body: { filter } })).toMatchObject({
        status: 200,
      });
    }
    const jobs = (await send(server, 'POST', '/jobs/search', { body: { filter } })).body as {
      items: readonly { jobKey: string; elementId: string }[];
    };
    expect(jobs.items).toMatchObject([{ elementId: 'pack' }]);
    await send(server, 'POST', `/jobs/${jobs.items[0]?.jobKey}/completion`);

    const isEnded = async (): Promise<boolean> => {
      const { body } = await send(server, 'GET', `/process-instances/${processInstanceKey}`);
      return (body as { state: string }).state === 'TERMINATED';
    };
    while (!(await isEnded()));
    const elements = await send(server, 'POST', '/element-instances/search', {
      body: { filter: { ...filter, state: 'COMPLETED' } },
    });
    expect(elements.body).toMatchObject({ items: [{ elementId: 'pack' }] });
  });
});
