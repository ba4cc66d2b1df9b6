// @module-tag long
// The API rejects a request that it has no operation for, or that exceeds a limit, and says why.
import { IMPORT_PATHS, MAX_LISTED_MESSAGES } from '@grevy/api';
import { send } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { MAX_QUERIES_PER_REQUEST } from '../src/limits.js';
import { signedIn, withRoles } from './access/secured-api.js';

let server;
beforeAll(
  async () => void (server = await startEmbeddedApi({ partitionCount: 1, rest: { hasTenantsApi: false } })),
);
afterAll(() => server.stop());

const questions = (count: number) => ({ questions: Array(count).fill({ method: 'GET', path: '/nothing' }) });
const reasonsOf = (count: number) => `GET /grevy/waiting-reasons?processInstanceKeys=${Array(count).fill(1)}`;
const STATE = `POST ${IMPORT_PATHS.state}`;

it.each([
  ['HEAD /topology', undefined, 200, ''],
  ['GET /topology?_=1', undefined, 200, ''],
  ['GET /users/%E0%A4', undefined, 400, 'not encoded correctly: %E0%A4'],
  ['POST /tenants/search', {}, 403, 'The operations on tenants are disabled'],
  ['POST /grevy/answers', questions(0), 200, ''],
  ['POST /grevy/answers', questions(MAX_QUERIES_PER_REQUEST), 200, ''],
  [
    'POST /grevy/answers',
    questions(MAX_QUERIES_PER_REQUEST + 1),
    400,
    `at most ${MAX_QUERIES_PER_REQUEST} questions`,
  ],
  ...[0, MAX_LISTED_MESSAGES + 1].map((limit) => [
    'POST /grevy/messages/search',
    { limit },
    400,
    `but was ${limit}`,
  ]),
  ...[1, MAX_LISTED_MESSAGES].map((limit) => ['POST /grevy/messages/search', { limit }, 200, '']),
  ['POST /grevy/process-instances/search', { reasonsOf: 200 }, 200, ''],
  [
    'POST /grevy/process-instances/search',
    { reasonsOf: 201 },
    400,
    'At most 200 instances can be asked for, not 201',
  ],
  [reasonsOf(200), undefined, 200, ''],
  [reasonsOf(201), undefined, 400, 'At most 200 instances can be asked for, not 201'],
  [STATE, { section: 'MESSAGES', after: '7' }, 400, 'Expected after to be the endCursor of a page'],
  [
    STATE,
    { section: 'MESSAGES', after: '9223372036854775807/0' },
    400,
    'Expected a key that Grevy can store',
  ],
])('request %#', async (line, body, status, detail) => {
  const reply = await send(server, ...line.split(' '), { body });
  expect([reply.status, reply.body.detail ?? '']).toEqual([status, expect.stringContaining(detail)]);
});

it('names the methods that a path has', async () => {
  expect(await send(server, 'DELETE', '/topology')).toMatchObject({ status: 405, headers: { allow: 'GET' } });
});

it('says since when it is on hold', async () => {
  const hold = async () => (await send(server, 'GET', IMPORT_PATHS.hold)).body;
  expect(await hold()).toEqual({ hold: 'NONE', since: null });

  await send(server, 'POST', IMPORT_PATHS.hold);
  onTestFinished(() => send(server, 'POST', IMPORT_PATHS.lift));

  expect(await hold()).toEqual({ hold: 'EXPORT', since: expect.stringMatching(/^2\d{3}-.*Z$/) });
});

it('takes another port than a taken one only if it may', async () => {
  const port = Number(server.restAddress.split(':')[1]);

  await expect(server.startOtherGateway({ port })).rejects.toThrow(String(port));
  const other = await server.startOtherGateway({ port, mayUseOtherPort: true });

  expect(other.restAddress).not.toBe(server.restAddress);
  expect((await send(other, 'GET', '/topology')).status).toBe(200);
});

it('audits a change that a role does not allow, but no such read', async () => {
  const secured = await server.startOtherGateway(withRoles());
  const as = (role: string) => ({ headers: signedIn({ sub: role, role, tenants: ['<default>'] }) });

  expect((await send(secured, 'GET', '/process-instances/6', as('guest'))).status).toBe(403);
  expect(await send(secured, 'POST', '/process-instances/7/cancellation', as('viewer'))).toMatchObject({
    status: 403,
    body: { detail: 'This needs the role operator, but the caller is viewer.' },
  });

  const refused = async () =>
    (await send(server, 'POST', '/audit-logs/search', { body: { filter: { result: 'FAIL' } } })).body.items;
  await expect
    .poll(refused, { timeout: 20_000 })
    .toMatchObject([{ actorId: 'viewer', operationType: 'CANCEL', entityKey: '7' }]);
});
