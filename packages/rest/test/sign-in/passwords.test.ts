// The method basic over REST, gRPC and a browser's session, and the unprotected API (spec 32 §2).
import { GrevyClient } from '@grevy/client';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { run } from '@grevy/test-support/processes/run-in-process';
import type { EmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { apiForTest, basic, Browser, startConfiguredApi } from '@grevy/test-support/server/configured-api';

const INITIAL = 'CAMUNDA_SECURITY_INITIALIZATION';
const PASSWORD = 'pä:ss wörd';
const DEMO = {
  [`${INITIAL}_USERS_0_USERNAME`]: 'demo',
  [`${INITIAL}_USERS_0_PASSWORD`]: PASSWORD,
  [`${INITIAL}_USERS_0_NAME`]: 'Demo User',
  [`${INITIAL}_USERS_0_EMAIL`]: 'demo@example.com',
  [`${INITIAL}_DEFAULTROLES_ADMIN_USERS_0`]: 'demo',
};
const ADMIN = basic('demo', PASSWORD);
const WAITING = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="test">
  <process id="waiting" isExecutable="true">
    <startEvent id="start" /><sequenceFlow id="flow" sourceRef="start" targetRef="task" /><userTask id="task" />
  </process>
</definitions>`;

describe('a server with initial users and no other setting', () => {
  let api: EmbeddedApi;
  beforeAll(async () => void (api = await startConfiguredApi(DEMO)));
  afterAll(() => api.stop());

  const manage = async (method: string, path: string, body?: object) =>
    expect((await send(api, method, path, { headers: ADMIN, body })).status).toBeLessThan(300);

  function clientOf(username: string, password: string) {
    const address = api.gatewayAddress;
    const client = new GrevyClient({ address, basicAuth: { username, password }, retry: false });
    onTestFinished(() => client.close());
    return client;
  }

  it('knows a user from the first request on, also in Latin-1', async () => {
    const headers = { authorization: `basic ${btoa(`demo:${PASSWORD}`)}` };
    expect((await send(api, 'GET', '/authentication/me', { headers })).body).toMatchObject({
      username: 'demo',
      displayName: 'Demo User',
      email: 'demo@example.com',
      roles: ['admin'],
      tenants: [{ tenantId: '<default>' }],
      authorizedComponents: ['*'],
    });
  });

  it(
    'shows a user the own authorizations and those of their groups, without any permission to read them',
    { tags: 'long' },
    async () => {
      await manage('POST', '/users', { username: 'olga', password: PASSWORD });
      await manage('POST', '/groups', { groupId: 'owners', name: 'Owners' });
      await manage('PUT', '/groups/owners/users/olga');
      const grant = { resourceType: 'MESSAGE', resourceId: '*', permissionTypes: ['CREATE'] };
      for (const [ownerType, ownerId] of [
        ['USER', 'olga'],
        ['GROUP', 'owners'],
        ['USER', 'demo'],
      ])
        await manage('POST', '/authorizations', { ownerType, ownerId, ...grant });
      const search = async (filter: object) =>
        (
          await send(api, 'POST', '/authentication/me/authorizations/search', {
            headers: basic('olga', PASSWORD),
            body: { filter },
          })
        ).body;
      expect(await search({})).toMatchObject({
        authorizationsEnabled: true,
        items: [{ ownerId: 'olga' }, { ownerId: 'owners' }],
      });
      expect((await search({ ownerType: 'GROUP' })).items).toMatchObject([{ ownerId: 'owners', ...grant }]);
    },
  );

  it('rejects everybody else, except on the open routes', async () => {
    for (const headers of [{}, { authorization: 'Bearer a.b.c' }, basic('demo', 'x'), basic('nobody', 'x')]) {
      const reply = await send(api, 'GET', '/topology', { headers });
      expect([reply.status, reply.headers['www-authenticate']]).toEqual([
        401,
        expect.stringMatching(/^Basic /),
      ]);
    }
    await expect(clientOf('demo', 'x').topology()).rejects.toThrow('The username or the password is wrong');
    expect((await send(api, 'GET', '/status')).status).toBe(204);
    expect((await send(api, 'GET', '/license')).status).toBe(200);
    const body = { username: 'eve', password: 'x' };
    expect((await send(api, 'POST', '/setup/user', { body })).status).toBe(403);
    const rebound = await send(api, 'POST', '/setup/user', { body, headers: { host: 'other.example' } });
    expect(rebound.body).toMatchObject({
      detail: expect.stringContaining('only from the machine of the server'),
    });
  });

  it('serves the command line with the variables of Camunda’s clients', async () => {
    const args = ['status', '--address', api.gatewayAddress];
    const env = { CAMUNDA_BASIC_AUTH_USERNAME: 'demo', CAMUNDA_BASIC_AUTH_PASSWORD: PASSWORD };

    expect(await run('grevy', args, { env })).toMatchObject({ exitCode: 0 });
    expect((await run('grevy', args)).stderr).toContain('Set CAMUNDA_BASIC_AUTH_USERNAME');
  });

  it(
    'ends open calls with the right that they need, and sessions with the password',
    { tags: 'long' },
    async () => {
      await manage('POST', '/users', { username: 'wendy', password: 'w' });
      await manage('PUT', '/roles/admin/users/wendy');
      await deployed(api, WAITING, 'waiting.bpmn', ADMIN);
      const result = send(api, 'POST', '/process-instances', {
        headers: basic('wendy', 'w'),
        body: { processDefinitionId: 'waiting', awaitCompletion: true, requestTimeout: 3_600_000 },
      });
      const browser = new Browser(api);
      await browser.logIn('wendy', 'w');
      const events = await browser.fetch('/v2/grevy/events');
      const body = { type: 'pay', timeout: 1_000, maxJobsToActivate: 1, requestTimeout: 3_600_000 };
      const poll = send(api, 'POST', '/jobs/activation', { headers: basic('wendy', 'w'), body });
      const jobs = clientOf('wendy', 'w').streamActivatedJobs({ type: 'pay', worker: 'w', timeout: 1_000 });
      const stream = jobs[Symbol.asyncIterator]()
        .next()
        .catch((error: Error) => error.message);
      await expect.poll(() => [api.gateway.load.openPolls, api.gateway.load.openJobStreams]).toEqual([1, 1]);

      await manage('DELETE', '/roles/admin/users/wendy');

      expect(await poll).toMatchObject({ status: 200, body: { jobs: [] } });
      expect(await stream).toContain('has lost a permission');
      expect(await events.text()).toContain('retry:');
      expect(await result).toMatchObject({ status: 403 });
      await expect.poll(() => [api.gateway.load.openPolls, api.gateway.load.openJobStreams]).toEqual([0, 0]);

      expect(await browser.me('tasklist')).toBe(403);
      await manage('POST', '/authorizations', {
        ...{ ownerType: 'USER', ownerId: 'wendy' },
        ...{ resourceType: 'COMPONENT', resourceId: 'tasklist', permissionTypes: ['ACCESS'] },
      });
      expect(await browser.me('tasklist')).toMatchObject({ authorizedComponents: ['tasklist'] });
      expect(await browser.me('operate')).toBe(403);

      await manage('PUT', '/users/wendy', { password: 'new' });
      expect(await browser.me('tasklist')).toBe(401);
      expect((await send(api, 'GET', '/topology', { headers: basic('wendy', 'w') })).status).toBe(401);
    },
  );

  it('ends the event stream of a browser that signs out', async () => {
    const browser = new Browser(api);
    await browser.logIn('demo', PASSWORD);
    const stream = await browser.fetch('/v2/grevy/events');

    await browser.fetch('/operate/sign-out', { method: 'POST' });

    expect(await stream.text()).toContain('event: change');
  });

  it('gives a browser a session until it signs out, but none to the page of another site', async () => {
    const browser = new Browser(api);
    expect((await browser.logIn('demo', PASSWORD, { origin: 'https://other.example' })).status).toBe(403);
    expect((await browser.logIn('demo', 'x')).headers.get('www-authenticate')).toMatch(/^Form /);
    expect((await browser.fetch('/login', { method: 'POST', body: '{}' })).status).toBe(400);
    const latin1 = await browser.fetch('/login', { method: 'POST', body: 'username=demo&password=J%F6rg' });
    expect(await latin1.json()).toMatchObject({ status: 400, detail: 'The form is not encoded as UTF-8' });
    await browser.logIn('demo', PASSWORD);
    const thief = browser.copy();
    expect(await thief.me()).toMatchObject({ username: 'demo', canLogout: true });

    await browser.fetch('/operate/sign-out', { method: 'POST' });

    expect([await browser.me(), await thief.me()]).toEqual([401, 401]);
  });
});

it(
  'an unprotected API serves everybody, names who has signed in, and lets its pages ask',
  { tags: 'long' },
  async () => {
    const api = await apiForTest({ ...DEMO, 'CAMUNDA_SECURITY_AUTHENTICATION_UNPROTECTED-API': 'true' });
    const browser = new Browser(api);
    expect(await browser.me()).toBe(401);
    await browser.logIn('demo', PASSWORD);
    expect(await browser.me()).toMatchObject({ username: 'demo' });

    for (const [headers, username] of [
      [{}, 'anonymous'],
      [{ authorization: 'Bearer a.b.c' }, 'anonymous'],
      [ADMIN, 'demo'],
    ] as const) {
      const { body } = await send(api, 'GET', '/authentication/me', { headers });
      expect(body).toMatchObject({ username, authorizedComponents: ['*'] });
    }
  },
);
