// @module-tag long
// The modifications under /grevy reject a move for its conflicts, and Camunda's do not (spec 30 §9.2).
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { type EmbeddedApi, startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { afterAll, beforeAll, expect, it } from 'vitest';

const MODEL = `process order
  start: startEvent
  fork: parallelGateway
  pack: serviceTask type=pack
  pay: serviceTask type=pay
  join: parallelGateway
  ship: serviceTask type=ship
  f1: start -> fork
  f2: fork -> pack
  f3: fork -> pay
  f4: pack -> join
  f5: pay -> join
  f6: join -> ship`;
const IDS = ['stuck-join:join:pack', 'unjoined-tokens:pay:ship'];
const MOVE = {
  moveInstructions: [
    { sourceElementInstruction: { sourceType: 'byId', sourceElementId: 'pack' }, targetElementId: 'ship' },
  ],
};

let server: EmbeddedApi;
beforeAll(async () => {
  server = await startEmbeddedApi({ partitionCount: 1 });
  await deployed(server, modelToXml(MODEL));
});
afterAll(() => server.stop());

const post = (path: string, body: object) => send(server, 'POST', path, { body });
const start = async () =>
  (await post('/process-instances', { processDefinitionId: 'order' })).body.processInstanceKey;

it('rejects a move past a join until the conflicts of its dry run are accepted', async () => {
  const path = `/grevy/process-instances/${await start()}/modification`;

  expect((await post(`${path}-dry-run`, MOVE)).body).toEqual({
    movedTokens: 1,
    conflicts: IDS.map((id) => ({ id, message: expect.stringContaining("'p") })),
  });
  expect(await post(path, MOVE)).toMatchObject({
    status: 409,
    body: { detail: expect.stringContaining(IDS.join()) },
  });
  expect((await post(path, { ...MOVE, acceptedConflictIds: IDS })).body).toEqual({
    activatedElements: 1,
    terminatedElements: 1,
  });
});

it("moves past a join with Camunda's operation", async () => {
  expect((await post(`/process-instances/${await start()}/modification`, MOVE)).status).toBe(204);
});

it.each([
  ['/grevy', {}, 'FAILED'],
  ['/grevy', { acceptedConflictIds: IDS }, 'COMPLETED'],
  ['', {}, 'COMPLETED'],
])('a batch operation below "%s" with %j ends its item as %s', async (prefix, fields, state) => {
  const filter = { processInstanceKey: await start() };
  const moveInstructions = [{ sourceElementId: 'pack', targetElementId: 'ship' }];
  const { batchOperationKey } = (
    await post(`${prefix}/process-instances/modification`, { filter, moveInstructions, ...fields })
  ).body;

  await expect
    .poll(
      async () => (await post('/batch-operation-items/search', { filter: { batchOperationKey } })).body.items,
    )
    .toMatchObject([
      { state, ...(state === 'FAILED' && { errorMessage: expect.stringContaining(IDS.join()) }) },
    ]);
});
