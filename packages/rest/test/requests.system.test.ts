// What the API does with requests that are wrong, odd, too large, or not wanted.
import { createServer } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';

let server: RunningServer;

beforeAll(async () => {
  server = await startServer(['--ephemeral']);
});
afterAll(async () => void (await server.stop()));

it('reports the health of the partitions of a started server', async () => {
  const { body } = await send(server, 'GET', '/grevy/health');

  expect(body).toMatchObject({ partitions: [{ partitionId: 1, health: 'HEALTHY' }] });
});

describe('a request that is wrong', () => {
  it.each([
    ['no JSON', '{"filter": ', 'Bad Request', /not valid JSON: see character 12/],
    [
      'another encoding',
      Buffer.from('{"filter": {"errorMessage": "für"}}', 'latin1'),
      'Bad Request',
      /UTF-8/,
    ],
    [
      'an unknown filter',
      { filter: { processId: 'a' } },
      'INVALID_ARGUMENT',
      /filter\.processId\] is unknown/,
    ],
    ['a misspelt state', { filter: { state: 'active' } }, 'Bad Request', /filter\.state\] cannot be parsed/],
    ['a date without offset', { filter: { startDate: '2026-01-01T00:00:00' } }, 'Bad Request', /startDate/],
    ['two kinds of pages', { page: { from: 1, after: 'x' } }, 'INVALID_ARGUMENT', /Only one of/],
    ['a page that is too large', { page: { limit: 10_001 } }, 'INVALID_ARGUMENT', /from 1 to 10000/],
    ['a cursor that is none', { page: { after: 'x' } }, 'INVALID_ARGUMENT', /cursor/i],
    ['an unknown order', { sort: [{ field: 'mood' }] }, 'Bad Request', /sort\[0\]\.field/],
  ])('is refused for %s, and the response says why', async (_what, body, title, detail) => {
    const reply = await send(server, 'POST', '/process-instances/search', { body });
    expect(reply.headers['content-type']).toBe('application/problem+json');
    expect(reply).toMatchObject({
      status: 400,
      body: {
        type: 'about:blank',
        title,
        status: 400,
        detail: expect.stringMatching(detail) as string,
        instance: '/v2/process-instances/search',
      },
    });
  });

  it.each([
    ['GET', '/nothing', 404, 'NOT_FOUND'],
    ['GET', '/process-instances/search', 400, 'Bad Request'],
    ['DELETE', '/topology', 405, 'Method Not Allowed'],
    ['GET', '/process-instances/17', 404, 'NOT_FOUND'],
    ['GET', '/process-instances/%zz', 400, 'Bad Request'],
    ['POST', '/deployments', 415, 'Unsupported Media Type'],
  ])('%s %s is answered with %i %s', async (method, path, status, title) => {
    expect(await send(server, method, path)).toMatchObject({ status, body: { title } });
  });

  it('given a body beyond the limit, then it is refused, and the server goes on', async () => {
    const body = `{"variables": {"a": "${'x'.repeat(5 * 1024 * 1024)}"}}`;
    const reply = await send(server, 'POST', '/process-instances', { body });
    expect(reply).toMatchObject({
      status: 413,
      body: { detail: expect.stringContaining('maxMessageSize') as string },
    });
    expect(await send(server, 'GET', '/topology')).toMatchObject({ status: 200 });
  });
});

describe('text of users', () => {
  it('stays as it was typed, in names of files, ids, variables and messages', async () => {
    const file = "Bestellung für <b>'.bpmn";
    const deployment = await deployed(server, chargeProcess('typed'), file);
    expect(await deployment.json()).toMatchObject({
      deployments: [{ processDefinition: { resourceName: file } }],
    });
    const text = "'; DROP TABLE x; -- <script>é\u0000";
    const created = await send(server, 'POST', '/process-instances', {
      body: `{"processDefinitionId": "typed", "variables": {"text": ${JSON.stringify(text)}, "large": 9007199254740993}}`,
    });
    const { processInstanceKey } = created.body as { processInstanceKey: string };
    const found = await send(server, 'POST', '/variables/search', {
      body: { filter: { processInstanceKey }, sort: [{ field: 'name' }] },
    });
    expect(found.body).toMatchObject({
      items: [
        { name: 'large', value: '9007199254740993' },
        { name: 'text', value: JSON.stringify(text) },
      ],
    });
    const like = await send(server, 'POST', '/variables/search', {
      body: { filter: { processInstanceKey, value: { $like: '*DROP TABLE ?; --*' } } },
    });
    expect(like.body).toMatchObject({ page: { totalItems: 1 } });
  });
});

describe('without sign-in', () => {
  it('answers under localhost, addresses and configured names only', async () => {
    const named = await startServer(['--ephemeral'], { GREVY_REST_HOSTNAMES: 'grevy.example' });
    const statusFor = async (host: string): Promise<number> =>
      (await send(named, 'GET', '/topology', { headers: { host } })).status;
    const statuses = [
      await statusFor('localhost:8080'),
      await statusFor('127.0.0.1'),
      await statusFor('[::1]:1'),
    ];
    expect([...statuses, await statusFor('Grevy.Example:8080')]).toEqual([200, 200, 200, 200]);
    expect([await statusFor('evil.example'), await statusFor('localhost.evil.example')]).toEqual([403, 403]);
    await named.stop();
  });

  it('refuses pages of other origins that would change something', async () => {
    const publish = (headers: Record<string, string>) =>
      send(server, 'POST', '/messages/publication', { body: { name: 'm', correlationKey: '' }, headers });
    expect(await publish({ origin: 'https://evil.example' })).toMatchObject({ status: 403 });
    expect(await publish({ origin: 'null' })).toMatchObject({ status: 403 });
    expect(await publish({ 'sec-fetch-site': 'cross-site' })).toMatchObject({ status: 403 });
    expect(await publish({ origin: `http://${server.restAddress}` })).toMatchObject({ status: 200 });
  });
});

describe('grevy start', () => {
  it('given --read-only, then it refuses what changes something, and shows the rest', async () => {
    const readOnly = await startServer(['--ephemeral', '--read-only']);
    const refused = await send(readOnly, 'POST', '/messages/publication', { body: { name: 'm' } });
    expect(refused).toMatchObject({
      status: 403,
      body: { detail: expect.stringContaining('--read-only') as string },
    });
    expect((await deployed(readOnly, chargeProcess('refused'))).status).toBe(403);
    expect(await send(readOnly, 'POST', '/process-instances/search')).toMatchObject({ status: 200 });
    await readOnly.stop();
  });

  it('given a port that is taken, then it says so if the user has chosen it, else it takes the next free one', async () => {
    const other = createServer();
    await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
    const address = other.address();
    const port = typeof address === 'object' && address !== null ? address.port : 0;
    await expect(startServer(['--ephemeral', '--rest-port', String(port)])).rejects.toThrow(String(port));
    const unchosen = await startEmbeddedApi({ port, mayUseOtherPort: true });
    expect(unchosen.restAddress).not.toBe(`127.0.0.1:${port}`);
    expect(await send(unchosen, 'GET', '/topology')).toMatchObject({ status: 200 });
    await unchosen.stop();
    await new Promise((resolve) => other.close(resolve));
  });

  it('given no read model, then commands work, and searches say what is missing', async () => {
    const without = await startServer(['--ephemeral', '--no-read-model']);
    expect((await deployed(without, chargeProcess('commanded'))).status).toBe(200);
    expect(await send(without, 'POST', '/process-instances/search')).toMatchObject({
      status: 403,
      body: { detail: expect.stringContaining('grevy.readModel.enabled') as string },
    });
    await without.stop();
  });
});
