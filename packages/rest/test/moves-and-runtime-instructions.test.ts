// The engine resolves element ids, so these requests need no read model and see what has only just happened.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { startEmbeddedApi, type EmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';

const MODEL = `
process parcels
  start: startEvent
  parcel: subProcess loop.inputCollection="=[1,2]" loop.inputElement=item {
    inner: startEvent
    weigh: serviceTask type=weigh
    label: serviceTask type=label
    f2: inner -> weigh
  }
  f1: start -> parcel
process order
  begin: startEvent
  check: scriptTask script="=1" result=checked
  book: serviceTask type=book
  f3: begin -> check
  f4: check -> book
`;

let server: EmbeddedApi;

beforeAll(async () => {
  server = await startEmbeddedApi({ partitionCount: 3, isReadable: false });
  await deployed(server, modelToXml(MODEL));
});
afterAll(() => server.stop());

const post = (path: string, body: object) => send(server, 'POST', path, { body });

async function modificationPath() {
  const { body } = await post('/process-instances', { processDefinitionId: 'parcels' });
  return `/process-instances/${body.processInstanceKey}/modification`;
}

async function jobs(type: string) {
  const request = { type, timeout: 60_000, maxJobsToActivate: 10, requestTimeout: -1 };
  return (await post('/jobs/activation', request)).body.jobs;
}

function move(sourceElementId: string, targetElementId: string, ancestorScopeType = 'direct') {
  const sourceElementInstruction = { sourceType: 'byId', sourceElementId };
  return {
    moveInstructions: [
      { sourceElementInstruction, targetElementId, ancestorScopeInstruction: { ancestorScopeType } },
    ],
  };
}

function rejection(elementId: string) {
  return { status: 400, body: { detail: expect.stringContaining(`'${elementId}'`) } };
}

it.each(['sourceParent', 'inferred'])('keeps each token in its own sub-process with %s', async (scope) => {
  const moved = await post(await modificationPath(), move('weigh', 'label', scope));

  expect(moved.status).toBe(204);
  expect((await jobs('label')).map(({ variables }) => variables.item)).toEqual([1, 2]);
});

it("keeps each token in its own sub-process if Grevy's own operation is given no scope", async () => {
  const path = await modificationPath();
  const moveInstructions = [
    { sourceElementInstruction: { sourceType: 'byId', sourceElementId: 'weigh' }, targetElementId: 'label' },
  ];

  expect((await post(path, { moveInstructions })).status).toBe(400);
  expect((await post(`/grevy${path}`, { moveInstructions })).status).toBe(200);
  expect((await jobs('label')).map(({ variables }) => variables.item)).toEqual([1, 2]);
});

it('says how many tokens a modification has moved or terminated', async () => {
  const path = `/grevy${await modificationPath()}`;

  expect((await post(path, move('label', 'weigh'))).body).toEqual({
    activatedElements: 0,
    terminatedElements: 0,
  });
  expect((await post(path, { terminateInstructions: [{ elementId: 'weigh' }] })).body).toEqual({
    activatedElements: 0,
    terminatedElements: 2,
  });
});

it('rejects a modification that names an element that the process does not have', async () => {
  const path = await modificationPath();

  expect(await post(path, move('pya', 'label'))).toMatchObject(rejection('pya'));
  expect(await post(path, move('label', 'nowhere'))).toMatchObject(rejection('nowhere'));
  expect(await post(path, { terminateInstructions: [{ elementId: 'pya' }] })).toMatchObject(rejection('pya'));
});

it('starts nothing behind the element of a runtime instruction, which must exist', async () => {
  const start = (afterElementId: string) =>
    post('/process-instances', {
      processDefinitionId: 'order',
      runtimeInstructions: [{ type: 'TERMINATE_PROCESS_INSTANCE', afterElementId }],
    });

  expect(await start('pya')).toMatchObject(rejection('pya'));
  expect(await start('check')).toMatchObject({ status: 200 });
  expect(await jobs('book')).toEqual([]);
});
