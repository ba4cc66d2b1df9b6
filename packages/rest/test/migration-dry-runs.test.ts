// @module-tag long
// What the migrations under /grevy and their dry run say about the instances (ADR 135).
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ADMIN, caller, onAll, startAuthorizedApi } from './access/authorized-api.js';

const UPDATE = 'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE';
const READ = 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE';
const BATCH = '/grevy/process-instances/migration';

let server;
beforeAll(async () => void (server = await startAuthorizedApi()));
afterAll(() => server.stop());

const post = (path: string, body: object, headers = ADMIN) => send(server, 'POST', path, { body, headers });

async function deploy(id: string, step: string): Promise<string> {
  const xml = modelToXml(`process ${id}\ns: startEvent\n${step}\nf: s -> ${step.split(':')[0]}`);
  const { deployments } = await (await deployed(server, xml, 'model.bpmn', ADMIN)).json();
  return deployments[0].processDefinition.processDefinitionKey;
}

async function start(id: string, step: string): Promise<string> {
  const processDefinitionKey = await deploy(id, step);
  return (await post('/process-instances', { processDefinitionKey })).body.processInstanceKey;
}

const planOf = async (id: string, step: string) => ({
  filter: { processDefinitionId: id },
  targetProcessDefinitionKey: await deploy(id, step),
});

it('groups the rejected instances by their reason, and has fingerprints only of the others', async () => {
  const old = 'gone: serviceTask type=a';
  const rejected = [await start('mixed', old), await start('mixed', old)];
  const fitting = await start('mixed', 'pay: serviceTask type=a');

  const { body } = await post(
    `${BATCH}-dry-run`,
    await planOf('mixed', 'pay: serviceTask type=a\nend: endEvent'),
  );

  expect(body).toMatchObject({
    ...{ checked: 3, migratable: 1, isIncomplete: false },
    rejections: [{ reason: expect.stringMatching(/^[A-Z]\D*'gone'\D*$/), count: 2 }],
    fingerprints: [{ processInstanceKey: fitting }],
  });
  expect(body.rejections[0].processInstanceKeys.toSorted()).toEqual(rejected.toSorted());
});

it('withholds the texts of a model, except for job types, from a caller who may not read it', async () => {
  await start('secret', 'pay: serviceTask type=a header.old=1');
  const plan = await planOf('secret', 'pay: serviceTask type=b header.new=2');
  const keptFor = async (headers) =>
    (await post(`${BATCH}-dry-run`, plan, headers)).body.keptProperties
      .map(({ kept, target }) => `${kept}>${target}`)
      .sort();

  expect(await keptFor(ADMIN)).toEqual(['1>', '>2', 'a>b']);
  expect(await keptFor(caller('olga', onAll([UPDATE, READ], ['*'])))).toEqual(['>…', 'a>b', '…>']);
});

it('migrates an instance only with a real fingerprint, and reports a timer that keeps its time', async () => {
  const key = await start('timed', 'wait: intermediateCatchEvent timeDuration=P1D');
  const { targetProcessDefinitionKey } = await planOf(
    'timed',
    'wait: intermediateCatchEvent timeDuration=P2D',
  );
  const migrate = (fields) =>
    post(`/grevy/process-instances/${key}/migration`, { targetProcessDefinitionKey, ...fields });

  expect(await migrate({ fingerprint: '' })).toMatchObject({
    status: 400,
    body: { detail: expect.stringContaining('is empty') },
  });
  expect(await migrate({})).toMatchObject({
    status: 200,
    body: {
      keptProperties: [
        {
          elementId: 'wait',
          kept: 'timeDuration P1D',
          target: 'timeDuration P2D',
          processInstanceKeys: [key],
        },
      ],
    },
  });
});

it('starts a batch with the findings of a sample, for a caller who may update its target', async () => {
  await start('many', 'pay: serviceTask type=a');
  const plan = await planOf('many', 'pay: serviceTask type=b');
  const olga = caller('olga', { ...onAll([UPDATE, READ], ['many']), 'BATCH.CREATE': ['*'] });
  const to = (targetProcessDefinitionKey: string) =>
    post(BATCH, { ...plan, targetProcessDefinitionKey }, olga);

  expect((await to(await deploy('foreign', 'pay: serviceTask type=b'))).status).toBe(403);
  expect((await to('9223372036854775807')).status).toBe(404);
  expect((await to(plan.targetProcessDefinitionKey)).body).toMatchObject({
    batchOperationType: 'MIGRATE_PROCESS_INSTANCE',
    keptProperties: [{ elementId: 'pay', kept: 'a', target: 'b', count: 1 }],
  });
});

it('reports a timer that the migration has fired, even if there is no other finding', async () => {
  const key = await start('overdue', 'wait: intermediateCatchEvent timeDate=2999-01-01T00:00:00Z');
  const targetProcessDefinitionKey = await deploy(
    'overdue',
    'wait: intermediateCatchEvent timeDate=2001-01-01T00:00:00Z',
  );
  const plan = { targetProcessDefinitionKey, resubscribeElementIds: ['wait'] };

  expect(await post(`/grevy/process-instances/${key}/migration`, plan)).toMatchObject({
    status: 200,
    body: { keptProperties: [], immediateEvents: [{ elementId: 'wait' }] },
  });
});

describe('a conflict that skips work', () => {
  const steps = (first: string, second: string) =>
    `${first}: serviceTask type=a\n${second}: serviceTask type=a\ng: ${first} -> ${second}`;
  const acceptedConflictIds = ['skipped-step:ship'];
  async function swapped(id: string) {
    const key = await start(id, steps('pay', 'ship'));
    const { filter, ...plan } = await planOf(id, steps('ship', 'pay'));
    return { key, filter, plan };
  }

  it('rejects one instance and its dry run, unless it is accepted', async () => {
    const { key, filter, plan } = await swapped('single');
    const path = `/grevy/process-instances/${key}/migration`;
    const dryRun = (await post(`${BATCH}-dry-run`, { filter, ...plan })).body;

    expect(dryRun).toMatchObject({ migratable: 0, conflicts: [{ id: 'skipped-step:ship' }] });
    for (const body of [plan, { ...plan, fingerprint: dryRun.fingerprints[0].fingerprint }])
      expect(await post(path, body)).toMatchObject({
        status: 409,
        body: { detail: expect.stringContaining('skipped-step:ship') },
      });
    expect((await post(`${BATCH}-dry-run`, { filter, ...plan, acceptedConflictIds })).body.migratable).toBe(
      1,
    );
    expect((await post(path, { ...plan, acceptedConflictIds })).status).toBe(200);
  });

  it('fails the item of a batch operation, unless it is accepted', async () => {
    const { filter, plan } = await swapped('batch');
    const outcomeOf = async (body: object) => {
      const { batchOperationKey } = (await post(BATCH, { filter, ...plan, ...body })).body;
      const item = async () =>
        (await post('/batch-operation-items/search', { filter: { batchOperationKey } })).body.items[0];
      await expect.poll(async () => (await item())?.state, { timeout: 30_000 }).toMatch(/FAILED|COMPLETED/);
      return item();
    };

    expect(await outcomeOf({})).toMatchObject({
      state: 'FAILED',
      errorMessage: expect.stringContaining('skipped-step:ship'),
    });
    expect(await outcomeOf({ acceptedConflictIds })).toMatchObject({ state: 'COMPLETED' });
  });

  it("does not reject Camunda's operation", async () => {
    const { key, plan } = await swapped('camunda');
    const mappingInstructions = [{ sourceElementId: 'pay', targetElementId: 'pay' }];

    expect((await post(`/process-instances/${key}/migration`, { ...plan, mappingInstructions })).status).toBe(
      204,
    );
  });
});
