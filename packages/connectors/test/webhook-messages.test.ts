// What a webhook makes of a request, and how it responds (spec 34 §5).
import { describe, expect, it, vi } from 'vitest';
import { ConnectorInputError } from '../src/errors.js';
import { documentsOf, eventOf } from '../src/inbound/webhook/webhook-event.js';
import { webhookRequestOf } from '../src/inbound/webhook/webhook-request.js';
import { rejectionOf, responseOf } from '../src/inbound/webhook/webhook-response.js';
import { WebhookServer } from '../src/inbound/webhook/webhook-server.js';
import { gatewayError, recordingLog, useVirtualTime } from './inbound-mocks.js';
import { mockHttpServer } from './mock-http-server.js';

const FORM = 'application/x-www-form-urlencoded';
const MULTIPART = 'multipart/form-data; boundary=b';
const requestOf = (type, body, headers = {}, query = '') =>
  webhookRequestOf({
    query,
    headers: { 'content-type': type, ...headers },
    bytes: Buffer.from(body),
  });
const formOf = (parts) =>
  `${parts.map((part) => `--b\r\nContent-Disposition: form-data; ${part}\r\n`).join('')}--b--\r\n`;

it.each([
  ['text/plain', '', { kind: 'json', body: {} }],
  ['Application/LD+JSON ; a=b', '1', { kind: 'json', body: 1 }],
  ['text/plain', ' [1]', { kind: 'json', body: [1] }],
  ['text/plain', '{a', { kind: 'text', body: '{a' }],
  ['text/plain; charset=latin1', [0xe4], { kind: 'text', body: 'ä' }],
  [FORM, 'a=%E2%82%AC&a=%C3%A4&b=1', { kind: 'form', body: { a: ['€', 'ä'], b: '1' } }],
  [FORM, 'charset=windows-1252&a=M%FCller', { kind: 'form', body: { charset: 'windows-1252', a: 'Müller' } }],
  [FORM, 'a=%83e%83X&_charset_=Shift_JIS', { kind: 'form', body: { _charset_: 'Shift_JIS', a: 'テス' } }],
  [
    FORM,
    [...Buffer.from('charset=latin1&a=ä', 'latin1')],
    { kind: 'form', body: { charset: 'latin1', a: 'ä' } },
  ],
  [
    `${FORM}; charset=utf-8`,
    'charset=latin1&a=%C3%A4',
    { kind: 'form', body: { charset: 'latin1', a: 'ä' } },
  ],
  [FORM, 'charset=utf-16&a=%C3%A4', { kind: 'form', body: { charset: 'utf-16', a: 'ä' } }],
  [
    'image/png',
    [0xff],
    {
      kind: 'documents',
      body: {},
      documents: [{ content: Buffer.of(0xff), contentType: 'image/png', fileName: 'body' }],
    },
  ],
])('reads %s: %j', async (type, body, content) => {
  expect(await requestOf(type, body).content()).toEqual(content);
});

it.each([
  ['a compressed body', 415, requestOf('text/plain', 'a', { 'content-encoding': 'gzip' })],
  ['JSON that is not UTF-8', 400, requestOf('application/json', [0x22, 0xff, 0x22])],
  ['a form that is not UTF-8', 400, requestOf(FORM, 'a=%80')],
  ['a form whose unescaped bytes are not UTF-8', 400, requestOf(FORM, [...Buffer.from('a=ä', 'latin1')])],
  ['text that is not what it declares', 400, requestOf('text/plain; charset=utf-8', [0xe4])],
  [
    'a field that is not UTF-8',
    400,
    requestOf(MULTIPART, [...Buffer.from(formOf(['name="a"\r\n\r\nä']), 'latin1')]),
  ],
  ['broken JSON', 400, requestOf('application/json', '{')],
  ['deep JSON', 413, requestOf('application/json', '['.repeat(1002) + ']'.repeat(1002))],
  ['a broken form', 400, requestOf(MULTIPART, '--b\r\nx')],
  ['101 parts', 413, requestOf(MULTIPART, formOf(Array(101).fill('name="a"\r\n\r\n1')))],
])('rejects %s with %i', async (_, status, request) => {
  await expect(request.content()).rejects.toMatchObject({ status });
});

it('reads a query in the charset that it names, or else as UTF-8', () => {
  const nameIn = (query) => requestOf('', '', {}, query).parameters().get('name');
  expect([nameIn('?name=J%C3%B6rg+100%'), nameIn('?name=J%F6rg&charset=latin1')]).toEqual([
    'Jörg 100%',
    'Jörg',
  ]);
  expect(() => nameIn('?name=J%F6rg')).toThrow('The query is not valid UTF-8.');
});

it('reads the fields of a multipart form in its charset, and keeps the charset of a file', async () => {
  const form = formOf([
    'name="a"\r\n\r\nä',
    'name="_charset_"\r\n\r\nISO-8859-15',
    'name="f"; filename="a.csv"\r\nContent-Type: text/csv; charset=cp1252\r\n\r\nä',
    'name="g"; filename="b.csv"\r\nContent-Type: text/csv\r\n\r\nä',
  ]);
  const { body, documents } = await requestOf(MULTIPART, Buffer.from(form, 'latin1')).content();
  expect([body.a, documents[2].contentType, documents[3].contentType]).toEqual([
    'ä',
    'text/csv; charset=windows-1252',
    'text/csv',
  ]);
});

it('stores neither a credential nor the folder of a file', async () => {
  const request = requestOf(
    MULTIPART,
    formOf([
      'name="key"\r\n\r\nk1',
      'name="note"\r\n\r\nHi',
      'name="f"; filename="../a.csv"\r\nContent-Type: Text/CSV; x=1\r\n\r\n1',
    ]),
  );
  expect(await documentsOf(request, [{ credential: 'k1' }, { credential: 'k2' }, {}])).toEqual([
    { fileName: 'note', contentType: 'text/plain', content: Buffer.from('Hi') },
    { fileName: 'a.csv', contentType: 'text/csv', content: Buffer.from('1') },
  ]);
  expect((await request.content()).body).toEqual({ key: 'k1', note: 'Hi' });
});

it.each([
  [FORM, 'a=k1&a=b', 'x-slack-signature', true],
  [FORM, 'a=k1&a=b', 'signature', false],
  ['application/json', '{"a":["k1","b"]}', 'x-slack-signature', false],
])('keeps the credentials of all versions out of %s %s with %s', async (type, text, proof, isCommand) => {
  const onMasked = vi.fn();
  const request = requestOf(type, text, { [proof]: 's', cookie: 'a=1; key=k2', trace: 'k22' }, 'key=k1&id=7');
  const body = { a: ['***', 'b'] };
  expect(
    await eventOf(request, [{ credential: 'k1' }, { credential: 'k2' }, { headers: [proof] }], [], {
      onMasked,
    }),
  ).toEqual({
    request: { body, headers: { 'content-type': type, trace: 'k22' }, params: { id: '7' } },
    connectorData: isCommand ? body : {},
    documents: [],
  });
  expect(onMasked).toHaveBeenCalledOnce();
});

it.each([
  [null, 200, {}, ''],
  [{ statusCode: '599', headers: { A: 1, B: null, 'Content-Length': 9 } }, 599, { a: '1' }, ''],
  [
    { body: `<&">'`, headers: { A: 1 } },
    200,
    { a: '1', 'content-type': 'text/plain; charset=utf-8' },
    '&lt;&amp;&quot;&gt;&#39;',
  ],
  [{ body: ['<'] }, 200, { 'content-type': 'application/json' }, '["<"]'],
  [
    { body: ['<'], headers: { 'Content-Type': 'text/html' } },
    200,
    { 'content-type': 'text/html' },
    '["\\u003c"]',
  ],
  [{ body: '<a/>', headers: { 'Content-Type': 'text/xml' } }, 200, { 'content-type': 'text/xml' }, '<a/>'],
])('responds with %j', (result, status, headers, body) => {
  expect(responseOf('expression', result)).toEqual({ status, headers, body });
});

it.each([
  'text',
  { statusCode: 199 },
  { statusCode: 600 },
  { statusCode: 200.5 },
  { headers: [] },
  { headers: { 'a b': 1 } },
  { headers: { a: '1\n2' } },
])('cannot respond with %j', (result) => {
  expect(() => responseOf('expression', result)).toThrow('Expected the expression to give');
});

it.each([
  ...Object.entries({
    INVALID_ARGUMENT: 400,
    NOT_FOUND: 404,
    ALREADY_EXISTS: 409,
    FAILED_PRECONDITION: 409,
    RESOURCE_EXHAUSTED: 429,
    UNAVAILABLE: 503,
    DEADLINE_EXCEEDED: 504,
    PERMISSION_DENIED: 500,
  }).map(([code, status]) => [code, status, gatewayError(code, 'hush')]),
  ...Object.entries({ INVALID_ELEMENT: 503, RESULT_TOO_LARGE: 413, OTHER: 422 }).map(([code, status]) => [
    code,
    status,
    new ConnectorInputError('hush', { code }),
  ]),
])('responds to %s with %i, and discloses nothing', (_, status, error) => {
  const { response } = rejectionOf(error, (text) => text.replace('hush', '***'));
  expect(response).toMatchObject({ status, headers: { 'content-type': 'application/problem+json' } });
  expect(JSON.parse(response.body)).toEqual({
    status,
    title: expect.any(String),
    detail: expect.not.stringContaining('hush'),
  });
});

describe('the server', () => {
  const TEN_MIB = Buffer.alloc(10 * 1024 * 1024);

  /** It has the webhook `a b`, and gets its requests without a socket. */
  async function serving({
    isComplete = true,
    handle = async () => ({ status: 201, headers: { a: '1' } }),
  } = {}) {
    const { listen, send } = mockHttpServer();
    const server = new WebhookServer({
      log: recordingLog(),
      onListening() {},
      isComplete: () => isComplete,
      discovery: { withLatestVersions: handle },
    });
    server.routes.has = (path) => path === 'a b';
    server.routes.webhooksOf = async (path) => (path === 'a b' ? [{}, { guardsOf() {} }] : undefined);
    await server.open();
    return { server, listen, send: (fields) => send({ url: '/inbound/a%20b/?x', ...fields }) };
  }

  it.each([
    ['a request', {}, {}, { status: 201, a: '1', 'x-content-type-options': 'nosniff' }],
    ['another method', {}, { method: 'PATCH' }, { status: 405, allow: 'GET, HEAD, POST, PUT, DELETE' }],
    ['an unknown path', {}, { url: '/inbound/x' }, { status: 404 }],
    [
      'a path that may not be known yet',
      { isComplete: false },
      { url: '/inbound/x' },
      { status: 503, 'retry-after': '1' },
    ],
    ['a malformed path', { isComplete: false }, { url: '/inbound/%' }, { status: 404 }],
    [
      'a declared length at the limit',
      {},
      { headers: { 'content-length': TEN_MIB.length } },
      { status: 201 },
    ],
    [
      'a declared length above it',
      {},
      { headers: { 'content-length': TEN_MIB.length + 1 } },
      { status: 413 },
    ],
    ['a failure', { handle: () => Promise.reject(new Error('No')) }, {}, { status: 503, 'retry-after': '1' }],
  ])('responds to %s', async (_, given, request, response) => {
    expect(await (await serving(given)).send(request)).toMatchObject(response);
  });

  it('frees the memory of bodies that were too large', async () => {
    const { send } = await serving();
    for (let count = 0; count < 11; count++)
      expect(await send({ chunks: [TEN_MIB, Buffer.of(1)] })).toMatchObject({ status: 413 });
  });

  it('buffers 100 MiB of bodies that are still arriving', async () => {
    const { send } = await serving();
    for (let count = 0; count < 10; count++) {
      await new Promise((onRead) => {
        void send({
          async *iterator() {
            yield TEN_MIB;
            onRead();
            await new Promise(() => undefined);
          },
        });
      });
    }
    expect([await send(), await send({ chunks: [Buffer.of(1)] })]).toMatchObject([
      { status: 201 },
      { status: 429 },
    ]);
  });

  it('takes 1,000 requests in each second', async () => {
    const advance = useVirtualTime();
    const { send } = await serving();
    await advance(1000);
    for (let count = 0; count < 999; count++) await send({ url: '/' });
    await advance(999);
    expect([await send(), await send()]).toMatchObject([{ status: 201 }, { status: 429 }]);
    await advance(1000);
    expect(await send()).toMatchObject({ status: 201 });
  });

  it('listens on loopback by default, and ends connections once it is closed', async () => {
    const { server, send, listen } = await serving();
    await server.open();
    expect([listen.mock.calls, listen.mock.contexts[0].maxConnections]).toEqual([
      [[8086, '127.0.0.1']],
      2000,
    ]);
    expect(await send()).not.toHaveProperty('connection');
    await server.close(0);
    expect(await send()).toMatchObject({ connection: 'close' });
  });
});
