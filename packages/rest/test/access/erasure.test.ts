// What an erasure takes with a case, what it leaves to others, and who may ask for it.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { CLAIM_FILES } from '@grevy/test-support/models/claim-case';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { pathOf } from '@grevy/test-support/rest/document-calls';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { caller, EVERY_PERMISSION, onAll, startAuthorizedApi } from './authorized-api.js';

const ALL = onAll(EVERY_PERMISSION, ['*']);
const ADMINS = { acme: caller('ann', ALL, [], ['acme']), globex: caller('gil', ALL, [], ['globex']) };
const PATH = '/grevy/process-instances';
const EVENTUALLY = { timeout: 30_000 };
let server: Awaited<ReturnType<typeof startAuthorizedApi>>;

const post = (path, body = {}, headers = ADMINS.acme) => send(server, 'POST', path, { body, headers });
const get = (path) => send(server, 'GET', path, { headers: ADMINS.acme });
const erase = (key, body = {}, headers = ADMINS.acme) => post(`${PATH}/${key}/erasure`, body, headers);
const found = async (kind, filter) => (await post(`/${kind}/search`, { filter })).body.items;
const exists = async (document) => (await get(pathOf(document))).status === 200;
const publish = (correlationKey, more = {}) =>
  post('/messages/publication', {
    name: 'paid',
    correlationKey,
    messageId: 'once',
    timeToLive: 3_600_000,
    tenantId: 'acme',
    ...more,
  });

async function start(processDefinitionId, variables = {}, tenantId = 'acme') {
  const created = await post(
    '/process-instances',
    { processDefinitionId, variables: { total: 1, ...variables }, tenantId },
    ADMINS[tenantId],
  );
  expect(created.status).toBe(200);
  return created.body.processInstanceKey;
}

async function finished(processId, customer = randomUUID(), message = {}) {
  const key = await start(processId, { customer });
  await publish(customer, message);
  await expect
    .poll(async () => (await get(`/process-instances/${key}`)).body.state, EVENTUALLY)
    .toBe('COMPLETED');
  return key;
}

async function upload(metadata = {}, headers = ADMINS.acme) {
  const body = new FormData();
  body.append('file', new Blob([randomUUID()]), 'scan.txt');
  body.append('metadata', JSON.stringify(metadata));
  return (await fetch(`http://${server.restAddress}/v2/documents`, { method: 'POST', body, headers })).json();
}

beforeAll(async () => {
  server = await startAuthorizedApi({ partitionCount: 3, settings: { multiTenancyEnabled: true } });
  for (const [tenantId, headers] of Object.entries(ADMINS))
    for (const [name, xml] of Object.entries(CLAIM_FILES))
      expect((await deployed(server, xml, name, headers, tenantId)).status).toBe(200);
});
afterAll(() => server.stop());

describe('an erasure', () => {
  it(
    'does what its preview says, once, and is audited without the values of its filter',
    { tags: 'long' },
    async () => {
      const scan = await upload();
      const key = await finished('claim', 'zebedee', { variables: { files: [{ scan }] } });
      const attached = await upload({ processInstanceKey: key });
      expect((await publish('zebedee')).status).toBe(409);
      const body = { filter: { variables: [{ name: 'customer', value: '"zebedee"' }] } };

      const preview = (await post(`${PATH}/erasure-dry-run`, body)).body;
      expect(preview).toEqual({
        processInstanceKeys: [key],
        erased: { cases: 1, calledInstances: 1, messages: 2, documents: 2 },
        kept: { sharedMessages: 0, waitingMessages: 0, documents: 0 },
        skipped: [],
        linked: [],
      });
      const { batchOperationKey, ...result } = (await post(`${PATH}/erasure`, body)).body;

      expect(result).toEqual({ ...preview, isComplete: true });
      expect(await found('process-instances', body.filter)).toEqual([]);
      expect([await exists(scan), await exists(attached)]).toEqual([false, false]);
      expect((await publish('zebedee')).status).toBe(200);
      const entries = await found('audit-logs', {});
      expect(JSON.stringify(entries)).not.toContain('zebedee');
      const audited = entries.filter((entry) => entry.batchOperationKey === batchOperationKey);
      expect(
        audited.map((entry) => `${entry.actorId} ${entry.operationType} ${entry.entityDescription}`).sort(),
      ).toEqual(['ann CREATE Erasure', 'ann DELETE null', 'ann DELETE null']);
      expect((await post(`${PATH}/erasure`, body)).body).toMatchObject({
        batchOperationKey: null,
        erased: { cases: 0 },
      });
    },
  );

  it('rejects a running case and a called instance, but takes what a deletion has left behind', async () => {
    const key = await start('claim', { customer: 'nobody' });
    expect(await erase(key)).toMatchObject({
      status: 409,
      body: { detail: expect.stringContaining('still running') },
    });
    const [{ processInstanceKey: called }] = await found('process-instances', {
      parentProcessInstanceKey: key,
    });
    await post(`/process-instances/${key}/cancellation`);
    expect(await erase(called)).toMatchObject({
      status: 409,
      body: { detail: expect.stringContaining(key) },
    });

    await post(`/process-instances/${key}/deletion`);

    expect((await erase(called)).body).toMatchObject({ erased: { cases: 1 }, isComplete: true });
  });

  it(
    'needs the tenant, and the permissions for every process and for the documents',
    { tags: 'long' },
    async () => {
      const key = await finished('claim', undefined, { variables: { scan: await upload() } });
      const eraser = (processIds, more = []) =>
        caller(
          'eve',
          {
            'PROCESS_DEFINITION.DELETE_PROCESS_INSTANCE': processIds,
            ...onAll(['BATCH.CREATE', ...more], ['*']),
          },
          [],
          ['acme'],
        );
      const statusFor = async (headers) => (await erase(key, {}, headers)).status;

      expect(await statusFor(ADMINS.globex)).toBe(404);
      expect(
        (await post(`${PATH}/erasure`, { filter: { processInstanceKey: key } }, ADMINS.globex)).body,
      ).toMatchObject({ erased: { cases: 0 }, skipped: [] });
      expect(await statusFor(eraser(['claim'], ['DOCUMENT.DELETE']))).toBe(403);
      expect(await statusFor(eraser(['claim', 'check']))).toBe(403);
      expect(await statusFor(eraser(['claim', 'check'], ['DOCUMENT.DELETE']))).toBe(200);
    },
  );
});

describe('the filter of an erasure', () => {
  it.each([
    { businessId: null },
    { businessId: {} },
    { businessId: { $eq: null, $exists: false } },
    { businessId: { $in: [], $exists: false } },
    { businessId: { $notIn: [], $exists: false } },
    { businessId: { $in: [null] } },
    { tags: [] },
    { variables: [] },
    { variables: [{ name: 'total', value: { $eq: null, $exists: true } }] },
    { values: [{ path: null, value: '1' }] },
    { $or: [] },
    { $or: [{ state: 'COMPLETED', businessId: null }] },
  ])('is rejected with %j', async (condition) => {
    const filter = { processDefinitionId: 'note', ...condition };
    for (const path of ['erasure', 'erasure-dry-run'])
      expect(await post(`${PATH}/${path}`, { filter })).toMatchObject({
        status: 400,
        body: { detail: expect.stringContaining(`filter.${Object.keys(condition)[0]}`) },
      });
  });

  it.each([
    { businessId: { $in: [] } },
    { businessId: '' },
    { errorMessage: '' },
    { elementId: { $in: [] } },
    { tags: [''] },
    { variables: [{ name: '', value: '' }] },
    { values: [{ value: { $in: [] } }] },
  ])('matches nothing with %j', async (condition) => {
    const filter = { processInstanceKey: await start('note'), ...condition };
    expect((await post(`${PATH}/erasure`, { filter })).body.erased.cases).toBe(0);
  });

  it('erases nothing beyond maxCases', { tags: 'long' }, async () => {
    const filter = { processInstanceKey: { $in: [await start('note'), await start('note')] } };
    const upTo = (maxCases) => post(`${PATH}/erasure`, { filter, maxCases });

    for (const [maxCases, status] of [
      [null, 400],
      [-1, 400],
      [0, 409],
      [1, 409],
    ])
      expect((await upTo(maxCases)).status).toBe(status);
    expect((await post(`${PATH}/erasure-dry-run`, { filter: {} })).status).toBe(200);
    expect((await upTo(2)).body.erased.cases).toBe(2);
  });

  it('reports a case that the caller can list but not delete', async () => {
    const filter = { processInstanceKey: await start('note') };
    const grants = { 'BATCH.CREATE': ['*'], 'PROCESS_DEFINITION.DELETE_PROCESS_INSTANCE': ['claim'] };
    const skippedFor = async (readable) =>
      (
        await post(
          `${PATH}/erasure`,
          { filter },
          caller('eve', { ...grants, 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE': readable }, [], ['acme']),
        )
      ).body.skipped;

    expect(await skippedFor(['note'])).toMatchObject([{ ...filter, reason: 'FORBIDDEN' }]);
    expect(await skippedFor(['claim'])).toEqual([]);
  });
});

describe('a message', () => {
  it('stays buffered until its last receiver is erased', { tags: 'long' }, async () => {
    const keys = [await finished('claim', 'both'), await finished('observer', 'both')];

    expect((await erase(keys[0])).body.kept.sharedMessages).toBe(1);
    expect((await publish('both')).status).toBe(409);
    await erase(keys[1]);
    expect((await publish('both')).status).toBe(200);
  });

  it(
    'goes with a case that has received it after its first receiver was deleted',
    { tags: 'long' },
    async () => {
      await post(`/process-instances/${await finished('claim', 'later')}/deletion`);

      await erase(await finished('observer', 'later'));

      expect((await publish('later')).status).toBe(200);
    },
  );

  tableTest([
    [false, 1, 409],
    [true, 0, 200],
  ])('that still waits follows includeWaitingMessages: %s', async (includeWaitingMessages, kept, status) => {
    const customer = randomUUID();
    const key = await finished('claim', customer);
    await publish(customer, { messageId: 'late' });

    expect((await erase(key, { includeWaitingMessages })).body.kept.waitingMessages).toBe(kept);
    expect((await publish(customer, { messageId: 'late' })).status).toBe(status);
  });
});

describe('a document', () => {
  const model = ({ documentId, contentHash }) =>
    modelToXml(`process terms
  start: startEvent
  f1: start -> show
  show: serviceTask type=show in.terms='={"camunda.document.type":"camunda",documentId:"${documentId}",contentHash:"${contentHash}"}'`);

  tableTest([
    [
      'a case of another tenant',
      (scan) => start('note', { long: { text: 'x'.repeat(9_000), scan } }, 'globex'),
    ],
    ['a buffered message', (scan) => publish('somebody', { variables: { scan } })],
    ['a cluster variable', (scan) => post('/cluster-variables/tenants/acme', { name: 'terms', value: scan })],
    [
      'a model',
      async (scan) =>
        expect(
          await (await deployed(server, model(scan), 'terms.bpmn', ADMINS.acme, 'acme')).text(),
        ).toContain('deploymentKey'),
    ],
  ])('stays while %s refers to it', async (_name, refer) => {
    const scan = await upload();
    await refer(scan);

    expect((await erase(await start('note', { scan }))).body).toMatchObject({
      kept: { documents: 1 },
      isComplete: true,
    });
    expect(await exists(scan)).toBe(true);
  });

  it('of somebody else cannot be erased by naming it in a variable', { tags: 'long' }, async () => {
    const documents = [
      await upload(),
      await upload(),
      await upload({}, ADMINS.globex),
      await upload({ processInstanceKey: await start('note') }),
    ];
    const named = [
      { ...documents[0], contentHash: undefined },
      { ...documents[1], contentHash: 'abc' },
      ...documents.slice(2),
    ];

    expect((await erase(await start('note', { named }))).body.kept.documents).toBe(4);
    expect(await Promise.all(documents.map(exists))).toEqual([true, true, true, true]);
  });

  it('goes when its two cases are erased at the same time', { tags: 'long' }, async () => {
    const scan = await upload();
    const keys = [await start('note', { scan }), await start('note', { scan })];

    await Promise.all(keys.map((key) => erase(key)));

    expect(await exists(scan)).toBe(false);
  });
});

describe('the list of documents', () => {
  const [SEARCH, DELETION] = ['/grevy/documents/search', '/grevy/documents/deletion'];
  const uploadAs = (name) => upload({}, caller(name, { 'DOCUMENT.CREATE': ['*'] }, [], ['acme']));
  const idsIn = ({ body }) => body.items.map(({ documentId }) => documentId);

  it('finds the document of a removed case, and a deletion takes only that', async () => {
    const [left, used, foreign] = [await uploadAs('ana'), await uploadAs('ana'), await uploadAs('ben')];
    await start('note', { used });
    await post(`/process-instances/${await start('note', { left })}/deletion`);
    const filter = { uploadedBy: 'ana', isReferenced: false };

    const listed = await post(SEARCH, { filter });
    expect(listed.body.items).toMatchObject([
      { documentId: left.documentId, storeId: left.storeId, uploadedBy: 'ana' },
    ]);
    expect(JSON.stringify(listed.body)).not.toContain(left.contentHash);
    expect(
      idsIn(await post(DELETION, { filter: { ...filter, uploadedBefore: listed.body.items[0].uploadedAt } })),
    ).toEqual([]);
    expect((await post(DELETION, { filter })).body).toEqual(listed.body);

    expect(await Promise.all([left, used, foreign].map(exists))).toEqual([false, true, true]);
    await expect
      .poll(() => found('audit-logs', { entityKey: left.documentId, operationType: 'DELETE' }), EVENTUALLY)
      .toMatchObject([{ actorId: 'ann' }]);
  });

  it('has each document on one page', async () => {
    const documents = [await uploadAs('cy'), await uploadAs('cy'), await uploadAs('cy')];
    const filter = { uploadedBy: 'cy' };

    const first = await post(SEARCH, { filter, page: { limit: 2 } });
    const last = await post(SEARCH, { filter, page: { limit: 2, after: first.body.page.endCursor } });

    expect([first, last].flatMap(idsIn).sort()).toEqual(documents.map(({ documentId }) => documentId).sort());
    expect(last.body.page.endCursor).toBeNull();
  });

  it('is closed to connectors and to other tenants', async () => {
    const scan = await uploadAs('di');
    const body = { filter: { uploadedBy: 'di' } };
    for (const path of [SEARCH, DELETION]) {
      expect((await post(path, body, caller('bot', { 'DOCUMENT.DELETE': ['*'] }, [], ['acme']))).status).toBe(
        403,
      );
      expect(idsIn(await post(path, body, ADMINS.globex))).toEqual([]);
    }
    expect(await exists(scan)).toBe(true);
  });

  it.each([
    undefined,
    {},
    { isReferenced: false, uploadedBy: null },
    { isReferenced: false, documentIds: [] },
  ])('deletes nothing for the filter %j', async (filter) =>
    expect((await post(DELETION, { filter })).status).toBe(400),
  );
});
