// Cases, tasks and replies over REST: what each caller learns, and that a rejected request sends no message.
import { grantsOfReadyRole } from '@grevy/identity';
import { FEATURE_LEVELS, featureLevelOf } from '@grevy/protocol';
import { PREVIOUS_RELEASE } from '@grevy/protocol';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { send } from '@grevy/test-support/rest/rest-calls';
import { caller, EVERY_PERMISSION, onAll, startAuthorizedApi } from './authorized-api.js';
import { upload } from './tenant-scene.js';

const MODEL = `process claim
  start: startEvent
  sign: userTask native=true
  f1: start -> sign
  handler: subProcess triggeredByEvent=true {
    asked: startEvent onMessage=ask correlationKey="=id" interrupting=false
    count: scriptTask script="=count + 1" result=count out.count="=count" out.copy="=iban"
    h1: asked -> count
  }`;
const ADMIN = caller('admin', onAll(EVERY_PERMISSION, ['*']), [], ['red']);
const withRole = (role, id = 'claim', tenant = 'red') => {
  const grants = grantsOfReadyRole(role, { kind: 'process', id }).flatMap(
    ({ resourceType, resource, permissions }) =>
      permissions.map((permission) => [`${resourceType}.${permission}`, [resource]]),
  );
  return caller(role, Object.fromEntries(grants), [], [tenant]);
};
const BACKEND = withRole('backend');

let api;
const post = (path, body, headers = BACKEND) => send(api, 'POST', path, { headers, body });
const lookUp = (body, headers) => post('/grevy/cases/lookup', body, headers);
const ask = (id, headers, more = {}) =>
  post(
    '/grevy/messages/request-reply',
    {
      processDefinitionId: 'claim',
      name: 'ask',
      correlationKey: id,
      tenantId: 'red',
      fetchVariables: ['count', 'iban', 'copy'],
      ...more,
    },
    headers,
  );

async function start(id) {
  const variables = { id, count: 0, iban: 'DE02120300000000202051' };
  const { body } = await post('/process-instances', {
    processDefinitionId: 'claim',
    tenantId: 'red',
    businessId: id,
    variables,
  });
  return { processInstanceKey: body.processInstanceKey };
}

beforeAll(async () => {
  api = await startAuthorizedApi({
    partitionCount: 1,
    maskedVariables: ['iban'],
    settings: { multiTenancyEnabled: true },
  });
  const body = upload({ 'claim.bpmn': modelToXml(MODEL) }, 'red');
  expect(
    (await fetch(`http://${api.restAddress}/v2/deployments`, { method: 'POST', headers: ADMIN, body }))
      .status,
  ).toBe(200);
});
afterAll(() => api.stop());

it('lets a backend do what its routes need, with masks', async () => {
  const key = await start('a');
  const masked = { count: 1, iban: '(hidden)', copy: '(hidden)' };

  expect((await ask('a')).body).toMatchObject({ status: 'COMPLETED', ...key, variables: masked });
  const { variables, userTasks } = (await lookUp({ processDefinitionId: 'claim', businessId: 'a' })).body;
  expect(variables).toEqual({ id: 'a', ...masked });
  const task = `/user-tasks/${userTasks[0].userTaskKey}`;
  expect((await send(api, 'GET', `/grevy${task}/with-form`, { headers: BACKEND })).body).toMatchObject({
    form: null,
    variables: masked,
  });
  expect((await post(`${task}/assignment`, { assignee: 'ana', allowOverride: false })).status).toBe(204);
  expect((await post(`${task}/completion`, { checkForm: true })).status).toBe(400);
  expect((await post(`${task}/completion`, {})).status).toBe(204);
  expect((await post(`/grevy/process-instances/${key.processInstanceKey}/next-step`, {})).body.status).toBe(
    'COMPLETED',
  );
});

const search = (filter, headers, more) =>
  post('/grevy/cases/search', { processDefinitionId: 'claim', filter, ...more }, headers);
const awaitChange = ({ processInstanceKey }, cursor, headers, requestTimeout = 20) =>
  post(`/grevy/process-instances/${processInstanceKey}/case-change`, { cursor, requestTimeout }, headers);

it('lists and watches cases without showing a masked value, or that it has changed', async () => {
  const key = await start('m');
  const masked = { id: 'm', count: 1, iban: '(hidden)', copy: '(hidden)' };
  const before = (await lookUp(key)).body.cursor;
  await ask('m');

  const changed = (await awaitChange(key, before)).body;
  expect(changed).toMatchObject({ status: 'CHANGED', case: { variables: masked } });
  expect((await search({ businessId: 'm' })).body.items).toMatchObject([{ variables: masked }]);
  const found = async (name, value) => (await search({ variables: [{ name, value }] })).body;
  expect((await found('iban', '"DE02120300000000202051"')).detail).toContain('is masked');
  expect((await found('copy', { $like: 'DE02*' })).items).toEqual([]);
  expect((await search({}, BACKEND, { tenantId: 'blue' })).body.items).toEqual([]);
  expect((await search({}, withRole('backend', 'claim', 'blue'))).body.items).toEqual([]);

  const body = { variables: { iban: 'DE02500105170137075030' } };
  const set = await send(api, 'PUT', `/element-instances/${key.processInstanceKey}/variables`, {
    headers: ADMIN,
    body,
  });
  expect(set.status).toBe(204);
  for (const timeout of [0, 200])
    expect((await awaitChange(key, changed.case.cursor, BACKEND, timeout)).body).toEqual({
      status: 'TIMEOUT',
      case: null,
    });
});

it('neither lists nor watches cases, nor deploys working days, before the upgrade has finished', async () => {
  const key = await start('u');
  const { bus } = api.gateway.services;
  const featureLevel = featureLevelOf(FEATURE_LEVELS.GREVY_2_1);
  const topology = vi.spyOn(bus, 'topology').mockReturnValue({ ...bus.topology(), featureLevel });
  const responses = [await search({}), await awaitChange(key, 'any'), await lookUp(key)];
  const due =
    'process due\n start: startEvent\n s: scriptTask script="=add working days(today(), 1)" result=r';
  const body = upload({ 'due.bpmn': modelToXml(due) }, 'red');
  responses.push(
    await fetch(`http://${api.restAddress}/v2/deployments`, { method: 'POST', headers: ADMIN, body }),
  );
  topology.mockRestore();

  expect(responses.map(({ status }) => status)).toEqual([409, 409, 200, 409]);
  expect(responses[0].body.detail).toContain('Finish the upgrade');
});

it('masks what a reply takes from a called process', async () => {
  const model = `process offer
    start: startEvent onMessage=offer
    call: callActivity calls=terms
    f1: start -> call
  process terms
    begin: startEvent out.iban='="DE89" + "370400440532013000"' out.copy='="DE89" + "370400440532013000"'
    accept: intermediateCatchEvent onMessage=accept correlationKey='="never"'
    t1: begin -> accept`;
  const body = upload({ 'offer.bpmn': modelToXml(model) }, 'red');
  await fetch(`http://${api.restAddress}/v2/deployments`, { method: 'POST', headers: ADMIN, body });

  const reply = await ask('', withRole('backend', 'offer'), { processDefinitionId: 'offer', name: 'offer' });

  expect(reply.body).toMatchObject({
    status: 'COMPLETED',
    variables: { iban: '(hidden)', copy: '(hidden)' },
  });
});

it('says why a reply lists no incident to a backend that may not read the called process', async () => {
  const model = `process trip
    start: startEvent onMessage=trip
    call: callActivity calls=booking
    f1: start -> call
  process booking
    begin: startEvent
    book: serviceTask type="=missing"
    t1: begin -> book`;
  const body = upload({ 'trip.bpmn': modelToXml(model) }, 'red');
  await fetch(`http://${api.restAddress}/v2/deployments`, { method: 'POST', headers: ADMIN, body });
  const replyTo = async (headers) =>
    (await ask('', headers, { processDefinitionId: 'trip', name: 'trip' })).body;

  expect([await replyTo(withRole('backend', 'trip')), await replyTo(ADMIN)]).toMatchObject([
    { status: 'INCIDENT', incidents: [], reason: expect.stringContaining('that you may not read') },
    { status: 'INCIDENT', incidents: [{ elementId: 'book' }], reason: null },
  ]);
});

it('sends no message if no version of the process has one of the elementIds', async () => {
  const deploy = (step: string) => {
    const model = `process quote\n start: startEvent onMessage=quote\n ${step}: task\n f: start -> ${step}`;
    const body = upload({ 'quote.bpmn': modelToXml(model) }, 'red');
    return fetch(`http://${api.restAddress}/v2/deployments`, { method: 'POST', headers: ADMIN, body });
  };
  for (const step of ['old', 'new']) await deploy(step);
  const askAt = (...elementIds) =>
    ask('', ADMIN, { processDefinitionId: 'quote', name: 'quote', elementIds });

  expect(await askAt('new', 'typo')).toMatchObject({
    status: 400,
    body: { detail: expect.stringContaining("has an element 'typo'") },
  });
  expect((await askAt('old', 'new')).body).toMatchObject({ status: 'ELEMENT', elementId: 'new' });
  expect(
    (await post('/grevy/cases/search', { processDefinitionId: 'quote' }, ADMIN)).body.items,
  ).toHaveLength(1);
});

it('tells other callers nothing, and sends no message whose reply they could not read', async () => {
  const key = await start('b');
  const { messageKey } = (await ask('b')).body;
  const {
    userTasks: [{ userTaskKey }],
    cursor,
  } = (await lookUp(key)).body;
  // The gateway now has a watch of this case, which no other caller may join.
  expect((await awaitChange(key, cursor, BACKEND, 200)).body.status).toBe('TIMEOUT');
  const statusesOf = async (headers) =>
    [
      await lookUp(key, headers),
      await lookUp({ processDefinitionId: 'claim', businessId: 'b' }, headers),
      await send(api, 'GET', `/grevy/user-tasks/${userTaskKey}/with-form`, { headers }),
      await post(
        `/grevy/process-instances/${key.processInstanceKey}/reply`,
        { messageKey, messageVariables: [], fetchVariables: ['count'] },
        headers,
      ),
      await ask('b', headers),
      await awaitChange(key, cursor, headers),
      await search({}, headers),
    ].map(({ status }) => status);

  expect(await statusesOf(withRole('worker'))).toEqual([403, 403, 403, 403, 403, 403, 403]);
  expect(await statusesOf(withRole('backend', 'other'))).toEqual([403, 403, 403, 403, 403, 403, 403]);
  expect(await statusesOf(withRole('backend', 'claim', 'blue'))).toEqual([404, 404, 404, 404, 403, 404, 200]);
  expect((await ask('b', BACKEND, { requestTimeout: 3_600_001 })).status).toBe(400);
  expect((await lookUp(key)).body.variables.count).toBe(1);
});

it('sends no message while a broker cannot record its reply', async () => {
  const key = await start('u');
  const { bus } = api.gateway.services;
  const older = { ...bus.topology(), featureLevel: PREVIOUS_RELEASE.featureLevel };
  const topology = vi.spyOn(bus, 'topology').mockReturnValue(older);
  const { body } = await ask('u');
  topology.mockRestore();

  expect(body.detail).toMatch(/^The reply to a message cannot be used while .* Finish the upgrade/);
  expect((await lookUp(key)).body.variables.count).toBe(0);
});

it('names a sent message even if its reply cannot be read', async () => {
  const key = await start('c');
  const { caseReader } = api.gateway.services;
  const { awaitReply } = caseReader;
  vi.spyOn(caseReader, 'awaitReply').mockImplementationOnce((request, access, signal) =>
    awaitReply(request, { ...access, permissions: { ...access.permissions, grants: {} } }, signal),
  );
  expect((await ask('c')).body).toMatchObject({ status: 'TIMEOUT', ...key, reason: expect.any(String) });
  expect((await lookUp(key)).body.variables.count).toBe(1);
});

it('keeps the masked values that a backend sends back with checkForm, unless their place is uncertain', async () => {
  const text = (key) => ({ type: 'textfield', id: key, key });
  const rows = { type: 'dynamiclist', id: 'rows', path: 'rows', components: [{ ...text('iban'), id: 'of' }] };
  const components = [text('iban'), text('payee.iban'), text('payee.name'), text('note'), rows];
  const body = upload(
    {
      'pay.form': JSON.stringify({ id: 'pay', type: 'default', components }),
      'pay.bpmn': modelToXml(`process pay\n start: startEvent\n edit: userTask native=true formId=pay
        same: scriptTask script='=[iban, payee.iban] = ["DE0212", "DE0345"]' result=isSame\n f: start -> edit\n g: edit -> same`),
    },
    'red',
  );
  await fetch(`http://${api.restAddress}/v2/deployments`, { method: 'POST', headers: ADMIN, body });
  const backend = withRole('backend', 'pay');
  const variables = { iban: 'DE0212', payee: { iban: 'DE0345', name: 'Ann' }, rows: [{ iban: 'DE0678' }] };
  const started = await post(
    '/process-instances',
    { processDefinitionId: 'pay', tenantId: 'red', variables },
    backend,
  );
  const read = async () =>
    (await lookUp({ processInstanceKey: started.body.processInstanceKey }, backend)).body;
  const { userTasks, variables: shown } = await read();
  const complete = async (sent) =>
    (
      await post(
        `/user-tasks/${userTasks[0].userTaskKey}/completion`,
        { variables: sent, checkForm: true },
        backend,
      )
    ).status;

  for (const sent of [{ rows: shown.rows }, { note: 'to (hidden)' }, { note: '(hidden)' }])
    expect(await complete({ iban: shown.iban, ...sent })).toBe(400);
  const wrong = {
    variables: { iban: shown.iban, note: 1, rows: [{ iban: true }], extra: 1 },
    checkForm: true,
  };
  const { fieldErrors } = (await post(`/user-tasks/${userTasks[0].userTaskKey}/completion`, wrong, backend))
    .body;
  expect(fieldErrors.map(({ path }) => path).sort()).toEqual(['extra', 'note', 'rows.0.iban']);
  expect(fieldErrors).toContainEqual({ path: 'extra', message: 'is not a field of the form' });
  expect(await complete({ iban: shown.iban, payee: { ...shown.payee, name: 'Bo' } })).toBe(204);
  expect((await read()).variables).toMatchObject({ isSame: true, payee: { name: 'Bo' } });
});
