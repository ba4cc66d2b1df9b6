// What connectors ask of the gateway: jobs, models, documents, secrets and searches.
import { Readable } from 'node:stream';
import { RestTransport } from '@grevy/client';
import { COPY_NOTICE } from '@grevy/protocol/restored-copy';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { GatewayError } from '@grevy/client';
import { openConnectorWorker } from '../src/frame/connector-worker.js';
import { Definitions } from '../src/gateway/definitions.js';
import { DeployedModel } from '../src/gateway/deployed-model.js';
import { GatewayDocuments } from '../src/gateway/documents.js';
import { RestGateway } from '../src/gateway/rest-gateway.js';
import { referencedNames, replaceReferences, ServerSecrets } from '../src/secrets/server-secrets.js';
import { gatewayError, recordingLog, useVirtualTime } from './inbound-mocks.js';

describe('the worker of a connector', () => {
  const failing = (code) => vi.fn().mockRejectedValue(gatewayError(code));

  function opened({
    model = () => ({ element: () => ({ inputs: [] }) }),
    stopped = new AbortController().signal,
    failJob = vi.fn().mockResolvedValue(),
    tenantIds = undefined,
    ...ofContext
  } = {}) {
    const client = {
      settings: { workerDefaults: { tenantIds } },
      failJob,
      openWorker: (options) => ({ options, setExtraCapacity() {} }),
    };
    const services = {
      client,
      stopped,
      log: recordingLog(),
      definitions: { model, forgetAll: vi.fn() },
      networks: { of: () => ({ scoped() {} }) },
      documents() {},
    };
    const execute = vi.fn();
    const { options } = openConnectorWorker(
      { type: 'own', variables: [], load: () => ({ inputs: {}, execute }) },
      services,
      {},
    );
    const context = {
      variables: {},
      customHeaders: {},
      signal: new AbortController().signal,
      fail: vi.fn(),
      complete: vi.fn(),
      ...ofContext,
    };
    return {
      ...services,
      ...context,
      options,
      execute,
      failJob,
      run: () => options.handler({ key: '1', retries: 3 }, context),
    };
  }

  it.each([
    [undefined, { tenantFilter: 'ASSIGNED' }],
    [['shop'], { tenantIds: ['shop'] }],
  ])('for the tenants %j fetches no variable that it does not read', (tenantIds, filter) => {
    expect(opened({ tenantIds }).options).toMatchObject({
      fetchVariables: ['-'],
      timeoutMs: 60_000,
      maxJobsActive: 72,
      pollThreshold: 60 / 72,
      ...filter,
    });
  });

  it.each([
    ['the gateway is down', { model: failing('UNAVAILABLE') }, [{ retries: 3, retryBackOffMs: 10_000 }], 1],
    ['the model may not be read', { model: failing('PERMISSION_DENIED') }, [{ retries: 2 }], 1],
    [
      'the element is missing',
      { model: () => ({ element() {} }) },
      [{ retries: 2, errorMessage: expect.stringContaining('has no element') }],
      1,
    ],
    ['the connectors stop', { stopped: AbortSignal.abort() }, [{ retries: 3, retryBackOffMs: 0 }], 0],
    ['the lease is lost', { signal: AbortSignal.abort() }, [], 0],
    ['they stop and the lease is lost', { stopped: AbortSignal.abort(), signal: AbortSignal.abort() }, [], 0],
  ])('calls nothing when %s', async (_, given, failures, warnings) => {
    const { run, fail, execute, log } = opened(given);
    await run();
    expect([fail.mock.calls.flat(), execute.mock.calls, log.lines.length]).toMatchObject([
      failures,
      [],
      warnings,
    ]);
  });

  it.each([
    ['UNAVAILABLE', 'NOT_FOUND', 0, 'UNAVAILABLE'],
    ['NOT_FOUND', 'NOT_FOUND', 1, undefined],
    ['INVALID_ARGUMENT', 'INTERNAL', 1, 'INTERNAL'],
  ])(
    'whose result gets %s, and whose incident would get %s',
    async (ofResult, ofIncident, incidents, thrown) => {
      const { run, failJob } = opened({ complete: failing(ofResult), failJob: failing(ofIncident) });
      expect([await run().catch(({ code }) => code), failJob.mock.calls.length]).toEqual([thrown, incidents]);
    },
  );

  it.each([
    ['UNAVAILABLE', undefined, 'debug', 1],
    ['UNAVAILABLE', {}, 'warn', 0],
    ['INTERNAL', undefined, 'warn', 0],
  ])('logs %s for the job %j as %s', (code, job, level, forgotten) => {
    const { options, log, definitions } = opened();
    options.onError(gatewayError(code), job);
    expect([log.lines, definitions.forgetAll.mock.calls.length]).toEqual([
      [expect.stringContaining(`${level}: Connector own`)],
      forgotten,
    ]);
  });

  it('warns only once that the server is a restored copy', () => {
    const { options, log } = opened();
    for (let poll = 0; poll < 2; poll += 1)
      options.onError(new GatewayError('ActivateJobs', 'FAILED_PRECONDITION', COPY_NOTICE));
    expect(log.lines.map((line) => line.split(':')[0])).toEqual(['warn', 'debug']);
  });
});

it.each([
  ['NOT_FOUND', false, 8, 6350],
  ['NOT_FOUND', true, 1, 0],
  ['UNAVAILABLE', false, 1, 0],
])(
  'asks for a model that gets %s (stopped: %s) %i times, and keeps only a success',
  async (code, aborted, attempts, ms) => {
    const advance = useVirtualTime();
    const send = vi.fn().mockRejectedValue(gatewayError(code));
    const definitions = new Definitions({ send }, { aborted });
    const failedAt = definitions.model('1').catch(() => performance.now());
    await advance(10_000);
    send.mockResolvedValue({ body: '<definitions/>' });
    expect(await definitions.model('1')).toBe(await definitions.model('1'));
    expect([await failedAt, send.mock.calls.length]).toEqual([ms, attempts + 1]);
  },
);

it.each([
  [1, 'd'],
  [500, null],
])('ends a search at a second page of %i items with the cursor %s', async (count, endCursor) => {
  const rest = new RestGateway({ restAddress: 'gateway.invalid' });
  rest.post = vi
    .fn()
    .mockReturnValueOnce({ items: Array(500).fill(1), page: { endCursor: 'c' } })
    .mockReturnValueOnce({ items: Array(count).fill(2), page: { endCursor } });
  expect(await Readable.from(rest.search('/a', { filter: 1 })).toArray()).toHaveLength(500 + count);
  expect(rest.post).toHaveBeenLastCalledWith('/a', { filter: 1, page: { limit: 500, after: 'c' } });
});

it('reads a model without the elements of other namespaces', () => {
  const model =
    new DeployedModel(`<task id="a" xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:other="urn:other">
    <extensionElements><other:properties id="a"/>
      <properties xmlns="http://camunda.org/schema/zeebe/1.0"><property name="empty"/></properties>
    </extensionElements></task>`);
  expect(model.element('a').properties).toEqual({ empty: '' });
  expect(model.element('a')).toBe(model.element('a'));
  expect(() => new DeployedModel('<task')).toThrow('not valid XML');
});

it("posts with the client's credentials, and keeps numbers exact", async () => {
  const attempt = vi
    .spyOn(RestTransport.prototype, 'attempt')
    .mockImplementation(async (_, { body }) => ({ body: Buffer.from(body) }));
  onTestFinished(() => attempt.mockRestore());
  const credentials = { applyCredentials: vi.fn() };
  const rest = new RestGateway({ restAddress: 'gateway.invalid', credentials });
  expect(await rest.post('/a', { key: 9007199254740993n })).toEqual({ key: 9007199254740993n });
  expect(credentials.applyCredentials).toHaveBeenCalledOnce();
});

describe('a document', () => {
  const send = vi.fn(({ method, path }) => ({
    body: method === 'GET' ? path : '{}',
    contentType: 'of/store',
  }));
  const request = ({ url, followRedirects }) => ({
    status: url.endsWith('moved') || !followRedirects ? 300 : 200,
    body: 'Hi',
    header: () => (url.endsWith('typed') ? 'a/b' : undefined),
  });
  const mask = { text: (text) => text.replace('hush', '***'), value: (value) => value };
  const documents = new GatewayDocuments(
    { send, post: (path, { timeToLive }) => ({ url: `${path} ${timeToLive}` }) },
    { network: { request }, mask, owner: { processInstanceKey: '7' } },
  );
  const referenceOf = (type, fields) => ({ 'camunda.document.type': type, ...fields });

  it.each([
    [
      'camunda',
      { documentId: 'a/b', storeId: 's', contentHash: 'h' },
      '/documents/a%2Fb?storeId=s&contentHash=h',
      'of/store',
      'a/b',
    ],
    [
      'camunda',
      { documentId: 'd', metadata: { contentType: 'a/b', fileName: 'f' } },
      '/documents/d?',
      'a/b',
      'f',
    ],
    ['external', { url: 'https://shop.test/a/b.pdf?c' }, 'Hi', 'application/octet-stream', 'b.pdf'],
    ['external', { url: 'https://shop.test' }, 'Hi', 'application/octet-stream', 'document'],
    ['external', { url: 'https://shop.test/typed', name: 'f' }, 'Hi', 'a/b', 'f'],
    ['inline', { content: [1] }, '[1]', 'application/json', 'document.json'],
    ['inline', { content: 1 }, '1', 'text/plain', 'document.txt'],
    ['inline', { content: 'a', name: 'A.CSV' }, 'a', 'text/csv', 'A.CSV'],
    ['inline', { content: 'a', contentType: 'text/html; a=b' }, 'a', 'text/html; a=b', 'document.html'],
    ['inline', { content: 'a', contentType: 'a/b' }, 'a', 'a/b', 'document'],
  ])('of the type %s is read from %j', async (type, fields, ...expected) => {
    const { content, contentType, fileName } = await documents.read(referenceOf(type, fields));
    expect([String(content), contentType, fileName]).toEqual(expected);
  });

  it.each([
    ['read', 'camunda', { documentId: '..' }, 'No document has'],
    ['read', 'external', { url: 'https://shop.test/moved' }, 'status 300'],
    ['read', 'untrusted-external', { url: 'https://shop.test' }, 'build the reference in the model'],
    ['read', 'inline', {}, 'is missing'],
    ['read', 1, {}, 'Expected a reference'],
    ['link', 'inline', { content: 1 }, 'in no store'],
  ])('refuses to %s the type %s with %j', async (method, type, fields, message) => {
    await expect(documents[method](referenceOf(type, fields))).rejects.toThrow(message);
  });

  it.each([
    ['camunda', { documentId: 'd', storeId: 's' }, '/documents/d/links?storeId=s 5'],
    ['external', { url: 'https://shop.test' }, 'https://shop.test'],
  ])('of the type %s has a link', async (type, fields, url) => {
    expect(await documents.link(referenceOf(type, fields), 5)).toBe(url);
  });

  it('gets its ID from the store by default, and cannot be read from null', async () => {
    await documents.create({ content: 'a' });
    expect(send.mock.lastCall[0].path).toBe('/documents');
    await expect(documents.read(null)).rejects.toThrow('Expected a reference');
  });

  it.each([
    ['hush', '***'],
    ['hush\xff', 'hush\xff'],
  ])('with the content %j is stored for its instance as %j', async (content, stored) => {
    await documents.create({ content: Buffer.from(content, 'latin1'), documentId: 'a b', fileName: 'f' });
    const [{ path, body }] = send.mock.lastCall;
    expect(path).toBe('/documents?documentId=a%20b');
    expect(Buffer.from(body).toString('latin1').split('\r\n')).toEqual(
      expect.arrayContaining([
        stored,
        '{"contentType":"application/octet-stream","fileName":"f","processInstanceKey":"7"}',
      ]),
    );
  });
});

describe('the secrets of the server', () => {
  it('are named outside of strings', () => {
    const text = '=camunda.secrets.A + camunda . secrets.`B-1` + "camunda.secrets.C"';
    expect([referencedNames(text), referencedNames(' camunda.secrets.B-1 ')]).toEqual([
      ['A', 'B-1'],
      ['B-1'],
    ]);
    expect(replaceReferences(text, (name) => `${name}"`)).toBe('="A\\"" + "B-1\\"" + "camunda.secrets.C"');
  });

  it('are read 20 at a time for one tenant, outlast an outage, and end with their removal', async () => {
    const secrets = new ServerSecrets();
    const post = vi.fn((_, { references }) => ({
      resolved: references.map((reference) => ({ reference, value: 'hush' })),
      errors: [],
    }));
    await secrets.load(
      Array.from({ length: 41 }, (_, at) => `S${at % 40}`),
      'shop',
      { post },
    );
    expect(post.mock.calls.map(([, { references, tenantId }]) => `${references.length} ${tenantId}`)).toEqual(
      ['20 shop', '20 shop'],
    );
    await secrets.load(['S39', 'NEW'], 'shop', { post: () => Promise.reject(new Error('Down')) });
    await secrets.load(['S0'], 'shop', {
      post: () => ({ resolved: [], errors: [{ reference: 'camunda.secrets.S0', message: 'Removed' }] }),
    });
    expect(secrets.valueOf('S39', 'shop')).toBe('hush');
    for (const [name, tenantId, problem] of [
      ['S39', 'other', 'not been read'],
      ['NEW', 'shop', 'Down'],
      ['S0', 'shop', 'Removed'],
    ])
      expect(() => secrets.valueOf(name, tenantId)).toThrow(problem);
  });
});
