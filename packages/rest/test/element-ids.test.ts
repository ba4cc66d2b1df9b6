import { afterAll, beforeAll, expect, it } from 'vitest';
import { taskProcess } from '../../grevy/test/clients/models/task-process.js';
import { startEmbeddedApi, type EmbeddedApi } from './embedded-api.js';
import { deployed, send } from './rest-calls.js';

let server: EmbeddedApi;

beforeAll(async () => {
  server = await startEmbeddedApi({ partitionCount: 1 });
  await deployed(server, taskProcess('order', [['pay', 'pay']]));
  await deployed(
    server,
    taskProcess('order', [
      ['pay', 'pay'],
      ['ship', 'ship'],
    ]),
  );
});
afterAll(() => server.stop());

const post = (path: string, body: object) => send(server, 'POST', path, { body });

function rejection(elementId: string) {
  return {
    status: 400,
    body: { detail: expect.stringContaining(`has no element '${elementId}'`) as string },
  };
}

function move(sourceElementId: string, targetElementId: string) {
  return {
    moveInstructions: [
      { sourceElementInstruction: { sourceType: 'byId', sourceElementId }, targetElementId },
    ],
  };
}

it('rejects a runtime instruction for an element that the started version does not have', async () => {
  const start = (afterElementId: string, processDefinitionVersion = -1) =>
    post('/process-instances', {
      processDefinitionId: 'order',
      processDefinitionVersion,
      runtimeInstructions: [{ type: 'TERMINATE_PROCESS_INSTANCE', afterElementId }],
    });

  expect(await start('pya')).toMatchObject(rejection('pya'));
  expect(await start('ship', 1)).toMatchObject(rejection('ship'));
  expect(await start('ship')).toMatchObject({ status: 200 });
});

it('rejects a modification that names an element that the process does not have', async () => {
  const { body } = await post('/process-instances', { processDefinitionId: 'order' });
  const path = `/process-instances/${(body as { processInstanceKey: string }).processInstanceKey}/modification`;

  expect(await post(path, move('pya', 'ship'))).toMatchObject(rejection('pya'));
  expect(await post(path, move('ship', 'nowhere'))).toMatchObject(rejection('nowhere'));
  expect(await post(path, { terminateInstructions: [{ elementId: 'pya' }] })).toMatchObject(rejection('pya'));
  expect(await post(path, move('pay', 'ship'))).toMatchObject({ status: 204 });
});
