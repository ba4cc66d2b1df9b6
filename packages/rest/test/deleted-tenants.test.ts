// The members of a new tenant do not get the data of a deleted tenant with the same ID.
import { expect, it, vi } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { apiForTest, basic } from '@grevy/test-support/server/configured-api';
import { ROOT_USER } from '@grevy/test-support/server/company';

const MODEL = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="d" targetNamespace="d">
  <process id="order" isExecutable="true"><startEvent id="start" /></process></definitions>`;
const ROOT = basic('root', 'secret');
const REJECTED = { status: 409, body: { detail: expect.stringContaining('a former tenant had that ID') } };

async function start(settings = {}) {
  const api = await apiForTest({
    ...ROOT_USER,
    CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic',
    CAMUNDA_SECURITY_MULTITENANCY_CHECKSENABLED: 'true',
    ...settings,
  });
  const call = (method: string, path: string, body?: object) =>
    send(api, method, path, { headers: ROOT, body });
  const create = (more = {}) => call('POST', '/tenants', { tenantId: 'acme', name: 'Acme', ...more });
  return { api, call, create };
}

tableTest([
  ['a process', ({ api }) => deployed(api, MODEL, 'order.bpmn', ROOT, 'acme')],
  [
    'a cluster variable',
    ({ call }) => call('POST', '/cluster-variables/tenants/acme', { name: 'a', value: 1 }),
  ],
  [
    'a buffered message',
    ({ call }) =>
      call('POST', '/messages/publication', {
        name: 'paid',
        correlationKey: 'k',
        timeToLive: 600_000,
        tenantId: 'acme',
      }),
  ],
  ['a resource', ({ api }) => deployed(api, 'Dear customer', 'letter.txt', ROOT, 'acme')],
])('gives the ID of a deleted tenant with %s only to the same tenant', async (_, work) => {
  const { api, call, create } = await start();
  await create();
  await call('PUT', '/tenants/acme/users/root');
  expect((await work({ api, call })).status).toBe(200);
  expect((await create()).body.detail).toContain('it already exists');
  await call('DELETE', '/tenants/acme');

  expect(await create()).toMatchObject(REJECTED);
  expect((await create({ isSameTenant: true })).status).toBe(201);
});

it('gives away the ID of a deleted tenant without data, unless it cannot search', async () => {
  const { api, call, create } = await start();
  await create();
  await call('DELETE', '/tenants/acme');
  expect((await create()).status).toBe(201);
  await call('DELETE', '/tenants/acme');

  vi.spyOn(api.readModel, 'search').mockRejectedValue(new Error('A partition is down'));

  expect(await create()).toMatchObject(REJECTED);
  expect((await create({ tenantId: 'globex' })).status).toBe(201);
});
