// The requests that the client sends to the REST API, and what it makes of the responses.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { afterAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { GrevyClient } from '../src/grevy-client.js';
import { errorOfResponse } from '../src/rest/rest-errors.js';
import { RestTransport } from '../src/rest/rest-transport.js';

let requests, responses;
const server = createServer(async (request, response) => {
  const { method, url, headers, socket } = request;
  requests.push({ line: `${method} ${url}`, body: await text(request), headers, port: socket.remotePort });
  const [status, body] = responses.shift() ?? [200, '{"a":1}'];
  if (status === 'reset') socket.destroy();
  else response.writeHead(status).end(body);
}).listen(0, '127.0.0.1');
await once(server, 'listening');
const restAddress = `127.0.0.1:${server.address().port}`;
const client = new GrevyClient({
  transport: { close() {} },
  restAddress,
  tenantId: 'shop',
  retry: { backoff: () => 0 },
});
const { userTasks, documents } = client;

beforeEach(() => void ([requests, responses] = [[], []]));
afterAll(async () => {
  await client.close();
  server.close().closeAllConnections();
});

const TASK = { userTaskKey: 7n, action: 'go' };
const DOCUMENT = { documentId: 'a/b', storeId: 's', contentHash: 'h' };

it.each([
  [
    'POST /v2/user-tasks/search',
    { page: { limit: 1 }, filter: { state: 'CREATED', tenantId: 'shop' } },
    () => userTasks.search({ page: { limit: 1 }, filter: { state: 'CREATED' } }),
    { a: 1 },
  ],
  [
    'POST /v2/user-tasks/search',
    { filter: { tenantId: 't' } },
    () => userTasks.search({ filter: { tenantId: 't' } }),
    { a: 1 },
  ],
  [
    'POST /v2/grevy/incidents/7/correction/dry-run',
    {
      edits: [{ path: 'a', value: null, scopeKey: '8' }],
      force: true,
      otherIncidentKeys: ['9'],
      reportResult: true,
    },
    () =>
      client.correctIncident({
        incidentKey: 7n,
        edits: [{ path: 'a', value: null, scopeKey: 8 }],
        otherIncidentKeys: [9n],
        force: true,
        dryRun: true,
      }),
    { a: 1 },
  ],
  [
    'POST /v2/grevy/element-instances/7/variable-edits',
    { edits: [{ path: 'a[1]', unset: true, expected: 5 }] },
    () =>
      client.editVariables({ elementInstanceKey: '7', edits: [{ path: 'a[1]', unset: true, expected: 5n }] }),
    { a: 1 },
  ],
  ['GET /v2/user-tasks/7', '', () => userTasks.get(TASK), { a: 1 }],
  [
    'POST /v2/user-tasks/7/assignment',
    { assignee: 'ana', action: 'go', allowOverride: false },
    () => userTasks.claim({ ...TASK, assignee: 'ana' }),
  ],
  [
    'POST /v2/user-tasks/7/assignment',
    { assignee: 'ana', action: 'go', allowOverride: true },
    () => userTasks.assign({ ...TASK, assignee: 'ana' }),
  ],
  ['DELETE /v2/user-tasks/7/assignee', '', () => userTasks.unassign(TASK)],
  [
    'PATCH /v2/user-tasks/7',
    { changeset: { priority: 1 }, action: 'go' },
    () => userTasks.update({ ...TASK, changeset: { priority: 1 } }),
  ],
  [
    'POST /v2/user-tasks/7/completion',
    { variables: { a: 1 }, action: 'go' },
    () => userTasks.complete({ ...TASK, variables: { a: 1 } }),
  ],
  [
    'POST /v2/user-tasks/7/completion',
    { variables: {}, action: null },
    () => userTasks.complete({ userTaskKey: 7 }),
  ],
  [
    'POST /v2/process-instances/7/suspension',
    {},
    () => client.suspendProcessInstance({ processInstanceKey: 7 }),
  ],
  [
    'POST /v2/process-instances/7/resumption',
    { includeCalledInstances: true },
    () => client.resumeProcessInstance({ processInstanceKey: 7, includeCalledInstances: true }),
  ],
  [
    'POST /v2/process-instances/7/cancellation',
    { skipListeners: true, operationReference: 5 },
    () =>
      client.cancelProcessInstance({ processInstanceKey: 7, skipListeners: true, operationReference: '5' }),
    {},
  ],
  [
    'GET /v2/documents/a%2Fb?storeId=s&contentHash=h',
    '',
    () => documents.download(DOCUMENT),
    Buffer.from('{"a":1}'),
  ],
  [
    'POST /v2/documents/d/links',
    { timeToLive: 5 },
    () => documents.createLink({ documentId: 'd', storeId: null }, { timeToLiveMs: 5 }),
    { a: 1 },
  ],
  ['DELETE /v2/documents/d', '', () => documents.delete({ documentId: 'd' })],
  ['DELETE /v2/documents/a%2Fb?storeId=s', '', () => documents.delete(DOCUMENT)],
])('sends %s %j', async (line, body, call, result) => {
  expect(await call()).toEqual(result);
  expect(
    requests.map((each) => [each.line, each.body && JSON.parse(each.body), each.headers['content-type']]),
  ).toEqual([[line, body, body ? 'application/json' : undefined]]);
});

it.each(['Hi', Buffer.from('Hi')])('uploads %j with its metadata', async (content) => {
  expect(
    await documents.upload({ content, documentId: 'd', fileName: 'a.txt', processInstanceKey: 7 }),
  ).toEqual({ a: 1 });
  expect(requests).toMatchObject([
    {
      line: 'POST /v2/documents?documentId=d',
      body: expect.stringMatching(
        /\n\{"fileName":"a.txt","processInstanceKey":"7"\}\r.*\nHi\r\n--\S+--\r\n$/s,
      ),
    },
  ]);
});

it.each([
  ['upload', { content: {} }, 'a string or bytes'],
  ['download', [DOCUMENT], 'was a list'],
  ['delete', { documentId: '..' }, 'with a documentId'],
  ['createLink', null, 'with a documentId'],
])('refuses %s with %j', async (method, argument, message) => {
  await expect(documents[method](argument)).rejects.toThrow(message);
});

it('repeats a read after a lost connection, but no change', async () => {
  responses.push(['reset'], ['reset']);
  await expect(userTasks.complete(TASK)).rejects.toMatchObject({ code: 'UNAVAILABLE', isUnsent: false });
  expect([await userTasks.get(TASK), requests.length]).toEqual([{ a: 1 }, 3]);
});

it('takes no page of another server for a response', async () => {
  responses.push([204], [200, '<html>'], [200, 'null'], [200, '1'], [300, '{}']);
  await userTasks.complete(TASK);
  for (const status of [200, 200, 200, 300])
    await expect(userTasks.complete(TASK)).rejects.toThrow(`status ${status}, but not as the REST API does`);
});

it.each([
  [502, 'UNAVAILABLE'],
  [503, 'UNAVAILABLE'],
  [504, 'DEADLINE_EXCEEDED'],
])('after the status %i of a proxy, repeats no change and warns of its outcome', async (status, code) => {
  responses.push([status, 'upstream connect error or disconnect/reset before headers']);
  await expect(userTasks.complete(TASK)).rejects.toMatchObject({
    code,
    isUnsent: false,
    description: expect.stringContaining('may have been executed'),
  });
  expect(requests).toHaveLength(1);
});

it.each([
  [401, true, 200],
  [401, false, 401],
  [403, true, 403],
])(
  'after %i, with renewed credentials (%s), ends with %i on one connection',
  async (first, isRenewed, last) => {
    const credentials = {
      applyCredentials: (headers) => headers.set('authorization', `token ${requests.length}`),
      shouldRetry: vi.fn(() => isRenewed),
    };
    const transport = new RestTransport(
      { restAddress: `${restAddress}/base/v2/`, credentials, userAgent: 'test' },
      true,
    );
    onTestFinished(() => transport.close());
    responses.push([first, '{}']);
    const { status, stream, error } = await transport.send({ method: 'GET', path: '/a?b', isStreamed: true });
    expect([status, error?.call ?? (await text(stream))]).toEqual([
      last,
      last === 200 ? '{"a":1}' : 'GET /v2/a',
    ]);
    expect(requests.at(-1)).toMatchObject({
      line: 'GET /base/v2/a?b',
      port: requests[0].port,
      headers: { authorization: `token ${requests.length - 1}` },
    });
  },
);

it.each([
  [409, 'ALREADY_EXISTS', 'ALREADY_EXISTS'],
  [409, 'INVALID_STATE', 'FAILED_PRECONDITION'],
  [503, 'RESOURCE_EXHAUSTED', 'RESOURCE_EXHAUSTED'],
  [418, 'Teapot', 'UNKNOWN'],
])('reads %i %s as %s', (status, title, code) => {
  expect(
    errorOfResponse('Call', '', status, Buffer.from(JSON.stringify({ title, detail: 'No' }))),
  ).toMatchObject({ code, description: 'No' });
});

it.each([
  ['DEADLINE_EXCEEDED: No response from .* within 0 ms', { timeoutMs: 0 }],
  ['DEADLINE_EXCEEDED: No response from .* within 1 ms', {}],
  ['^Invalid character in header', { body: '', contentType: 'a\nb' }],
])('fails with %s', async (message, request) => {
  const silent = createServer().listen(0, '127.0.0.1');
  await once(silent, 'listening');
  onTestFinished(() => silent.close().closeAllConnections());
  const transport = new RestTransport({
    restAddress: `127.0.0.1:${silent.address().port}`,
    userAgent: 'test',
    requestTimeoutMs: 1,
  });
  await expect(transport.send({ method: 'POST', path: '/', ...request })).rejects.toThrow(
    new RegExp(message),
  );
});

it('knows that a request was not sent if there was no connection', async () => {
  const attempt = { headers: new Map(), signal: AbortSignal.abort() };
  const sending = new RestTransport(client.settings).attempt('Call', { method: 'GET', path: '/' }, attempt);
  await expect(sending).rejects.toMatchObject({ isUnsent: true });
});

it('reads the certificates only for HTTPS', async () => {
  const settings = { ...client.settings, tls: { caCertificateFile: 'missing.pem' } };
  const send = (scheme) =>
    new RestTransport({ ...settings, restAddress: scheme + restAddress }).send({ method: 'GET', path: '/' });
  await expect(send('https://')).rejects.toThrow('missing.pem');
  expect(await send('http://')).toMatchObject({ status: 200, body: Buffer.from('{"a":1}') });
  expect(requests).toMatchObject([{ headers: { connection: 'close' } }]);
});

it.each([
  [undefined, 'needs the option restAddress'],
  ['a b', 'Expected restAddress to be like'],
])('refuses the address %s beside a transport without such calls', async (address, message) => {
  await expect(new GrevyClient({ transport: {}, restAddress: address }).userTasks.search()).rejects.toThrow(
    message,
  );
});

it('prefers an address to its transport', async () => {
  const [transport, callEnded] = [{ restCall: vi.fn() }, vi.fn()];
  await new GrevyClient({ transport, restAddress }).userTasks.get(TASK);
  await new GrevyClient({ restAddress }).userTasks.get(TASK);
  const local = new GrevyClient({ transport, metrics: { callEnded } });
  await local.userTasks.complete({ userTaskKey: -1, variables: '' });
  await local.suspendProcessInstance({ processInstanceKey: -1 });
  await local.cancelProcessInstance({ processInstanceKey: 7, skipListeners: true });
  expect(transport.restCall.mock.calls.map((call) => call.slice(0, 2))).toEqual([
    ['CompleteUserTask', { userTaskKey: '-1', body: '{"variables":{},"action":null}' }],
    ['SuspendProcessInstance', { processInstanceKey: '-1', includeCalledInstances: false }],
    ['CancelWithOptions', { processInstanceKey: '7', skipListeners: true }],
  ]);
  expect([requests.length, callEnded.mock.lastCall[0].call]).toEqual([2, 'CancelProcessInstance']);
});

it('uploads a document without an instance, and ignores the body of the response to a deletion', async () => {
  await documents.upload({ content: '' });
  responses.push([200, 'Deleted']);
  await documents.delete(DOCUMENT);
  expect(requests[0]).toMatchObject({ line: 'POST /v2/documents', body: expect.stringContaining('\n{}\r') });
});

it('sends no edit whose expected value is undefined, because that would check nothing', async () => {
  const edits = [{ path: 'a', unset: true, expected: undefined }];
  await expect(async () => client.editVariables({ elementInstanceKey: '7', edits })).rejects.toThrow(
    "The expected value of 'a' is undefined",
  );
  expect(requests).toEqual([]);
});
