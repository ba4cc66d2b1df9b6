// Webhooks from the deployed model to the response, with a mock of the gateway and in virtual time (spec 34 §4.5, §5).
import { createHash, createHmac } from 'node:crypto';
import { processXml } from '@grevy/test-support/connectors/connector-models';
import { catchEvent, message, startEvent, webhook } from '@grevy/test-support/connectors/inbound-models';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { BUILT_IN_INBOUND_CONNECTORS } from '../src/inbound/built-in-inbound-connectors.js';
import { InboundRuntime } from '../src/inbound/inbound-runtime.js';
import { WEBHOOK } from '../src/inbound/webhook/webhook.js';
import { UNREADABLE_EVENT_PROBLEM_MS } from '../src/limits.js';
import { SecretStore } from '../src/secrets/secret-store.js';
import { gatewayError, recordingLog, useVirtualTime } from './inbound-mocks.js';
import { mockHttpServer } from './mock-http-server.js';

/** Every version counts as one with open subscriptions. */
function mockGateway() {
  const [definitions, waiting] = [[], []];
  const claim = vi.fn(({ tenantId = null }) => ({ tenantId }));
  const take = vi.fn(({ name }) => ({
    [name ? 'messageKey' : 'processInstanceKey']: '9007199254740993',
    tenantId: 'shop',
  }));
  const find = (filter = {}) =>
    definitions.filter((each) => Object.entries(filter).every(([name, value]) => each[name] === value));
  let key = 0;

  /** @returns a function that deletes the version */
  function deploy(elements: string, processDefinitionId = 'order', tenantId = 'shop') {
    const [previous = { version: 0 }] = find({ processDefinitionId, tenantId });
    previous.isLatestVersion = false;
    const definition = {
      processDefinitionKey: String(++key),
      processDefinitionId,
      tenantId,
      version: previous.version + 1,
      isLatestVersion: true,
      state: 'ACTIVE',
      body: processXml(processDefinitionId, elements, message('Paid')),
    };
    definitions.unshift(definition);
    return () => definitions.splice(definitions.indexOf(definition), 1);
  }
  const rest = {
    search: (_, { filter }) => find(filter),
    send: async ({ path }) => find({ processDefinitionKey: path.split('/')[2] })[0],
    async post(path, body) {
      if (path.endsWith('/search')) return { items: waiting, page: { totalItems: 0 } };
      if (path.endsWith('/webhook-claims')) return claim(body);
      return path.endsWith('/reports') ? {} : take(body);
    },
  };
  return { rest, deploy, claim, take, waiting };
}

async function serving(models: string[], { gateway = mockGateway(), ...setup } = {}) {
  const [advance, stop, log, { send }] = [
    useVirtualTime(),
    new AbortController(),
    recordingLog(),
    mockHttpServer(),
  ];
  const environment = { SECRET_shop__KEY: 'k3y"1' };
  const store = vi.fn(({ fileName }) => ({ metadata: { fileName, size: 1 } }));
  const runtime = new InboundRuntime(
    {
      log,
      rest: gateway.rest,
      stopped: stop.signal,
      secrets: new SecretStore({ environment }),
      networks: { of: () => ({ scoped() {} }) },
      documents: () => ({ create: store }),
    },
    // With its code at hand and its port open, the runtime waits for nothing but virtual time.
    {
      connectors: [{ ...BUILT_IN_INBOUND_CONNECTORS[0], load: async () => WEBHOOK }],
      webhookHost: 'hooks.test',
      webhookPort: 80,
      onListening() {},
      ...setup,
    },
  );
  onTestFinished(() => stop.abort());
  for (const model of models) gateway.deploy(model);
  await runtime.start();
  await advance(0);
  return {
    ...gateway,
    runtime,
    environment,
    store,
    advance,
    stop,
    nextRound: () => advance(2000),
    call: (body = '{}', headers = {}, fields = {}) =>
      send({ url: '/inbound/paid', headers, chunks: [Buffer.from(body)], ...fields }),
    problems: () =>
      runtime.listeners
        .flatMap(({ problem, elements: [{ elementId }] }) => (problem ? `${elementId}: ${problem}` : []))
        .sort(),
    /** Those since the last call, without the name of the element. */
    newLines: () => log.lines.splice(0).map((line) => line.replace(/Inbound .*?: /, '')),
  };
}

const RESPONSE = 'inbound.responseExpression';
const VERIFICATION = 'inbound.verificationExpression';
const JSON_TYPE = { 'content-type': 'application/json' };
const starts = (more = {}) => startEvent('hook', webhook('/paid/', more));
const catches = (more = {}) =>
  catchEvent('hook', webhook('paid', { correlationKeyExpression: '=1', ...more }), 'Paid');
/** A start event that responds with its ID. */
const named = (id: string, more = {}, path = 'paid') =>
  startEvent(id, webhook(path, { [RESPONSE]: `={body: "${id}"}`, ...more }));
const keyAt = (locator: string, key = '="{{secrets.KEY}}"') => ({
  'inbound.auth.type': 'APIKEY',
  'inbound.auth.apiKey': key,
  'inbound.auth.apiKeyLocator': `=request.${locator}`,
});
const SIGNED = {
  'inbound.shouldValidateHmac': 'enabled',
  'inbound.hmacSecret': 's',
  'inbound.hmacHeader': 'sig',
};
const BROKEN = { 'inbound.method': 'patch' };
const failing = (code: string, text?: string) => () => Promise.reject(gatewayError(code, text));
const having = (text: string) => expect.stringContaining(text);

describe('a request', () => {
  it('starts an instance with the event, and the log warns that anybody can send one', async () => {
    const { call, take, newLines, runtime, advance } = await serving([
      starts({ 'inbound.method': 'post', resultVariable: 'event' }),
    ]);
    expect(await call('{"id": 1}', { via: ['a', 'b'] }, { url: '/inbound/paid?from=a+b' })).toMatchObject({
      status: 200,
      body: '',
    });
    await advance(3000);
    const request = { body: { id: 1 }, headers: { via: 'a, b' }, params: { from: 'a b' } };
    expect(take.mock.calls).toEqual([
      [
        {
          processDefinitionKey: '1',
          tenantId: 'shop',
          variables: { event: { request, connectorData: {}, documents: [] } },
        },
      ],
    ]);
    expect(newLines()).toEqual([
      'info: Its webhook is http://hooks.test:80/inbound/paid',
      having('warn: Its webhook has no authentication'),
    ]);
    expect(runtime.listeners[0].events).toMatchObject([{ outcome: 'CREATED' }]);
  });

  it.each([
    ['an instance', starts, {}, '{"processInstanceKey":9007199254740993,"tenantId":"shop"}'],
    ['a message', catches, {}, '{"messageKey":9007199254740993,"tenantId":"shop"}'],
    [
      'a correlated message',
      catches,
      { synchronousResponse: 'true' },
      '{"messageKey":9007199254740993,"tenantId":"shop"}',
    ],
    ['a dropped event', starts, { activationCondition: '=false', consumeUnmatchedEvents: 'true' }, 'null'],
    ['a repetition', catches, { messageIdExpression: '=1' }, 'null', 'ALREADY_EXISTS'],
  ])('gets the correlation of %s', async (_, model, more, correlation, code?) => {
    const { call, take } = await serving([
      model({ 'inbound.responseBodyExpression': '=[request.body.id, correlation]', ...more }),
    ]);
    if (code) take.mockImplementation(failing(code));
    expect((await call('{"id": 1}')).body).toBe(`[1,${correlation}]`);
  });

  it.each([
    [{ 'inbound.method': 'get' }, undefined, 405, 'debug', 'REJECTED', 0],
    [keyAt('headers.key'), undefined, 401, 'debug', 'REJECTED', 0],
    [{ activationCondition: '=false' }, undefined, 422, 'debug', 'REJECTED', 0],
    [{ correlationKeyExpression: '=null' }, undefined, 422, 'warn', 'FAILED', 0],
    [{ [RESPONSE]: '=1' }, undefined, 422, 'warn', 'FAILED', 1],
    [{}, 'NOT_FOUND', 404, 'debug', 'FAILED', 1],
    [{}, 'UNAVAILABLE', 503, 'warn', 'FAILED', 1],
  ])(
    'to %j with the rejection %s gets %i, which is logged as %s',
    async (more, code, status, level, outcome, sent) => {
      const { call, take, newLines, runtime } = await serving([catches(more)]);
      if (code) take.mockImplementation(failing(code));
      newLines();
      expect([
        (await call()).status,
        newLines(),
        runtime.listeners[0].events[0].outcome,
        take.mock.calls.length,
      ]).toEqual([status, [having(`${level}: A request got the status ${status}.`)], outcome, sent]);
    },
  );

  it.each([
    ['{"answer": {"statusCode": 202}}', 202, 0],
    ['{"answer": 1}', 422, 2],
    ['{}', 401, 1],
    ['{', 401, 1],
  ])(
    'with %s gets %i from a webhook that answers challenges before it authenticates',
    async (body, status, lines) => {
      const { call, take, newLines } = await serving([
        starts({ ...SIGNED, [VERIFICATION]: '=if request.body = body then body.answer else null' }),
      ]);
      expect(newLines()).toEqual([having('info')]);
      expect([(await call(body, JSON_TYPE)).status, take.mock.calls, newLines().length]).toEqual([
        status,
        [],
        lines,
      ]);
    },
  );

  const SIGNED_FIELDS = { ...SIGNED, 'inbound.hmacScopes': '=["URL", "BODY"]' };
  it.each([
    [{ ...SIGNED_FIELDS, ...keyAt('headers.key') }, 'x', 'The API key'],
    [{ ...SIGNED, ...keyAt('body.key') }, 'x', 'The signature'],
    [{ ...SIGNED, 'inbound.hmacScopes': '=["BODY"]', ...keyAt('headers.key') }, 'x', 'The signature'],
    [SIGNED_FIELDS, '', 'The signature'],
  ])('of a stranger is rejected before its body is parsed (%#)', async (more, sig, reason) => {
    const { call } = await serving([starts(more)]);
    expect(await call('{', { ...JSON_TYPE, sig })).toMatchObject({ status: 401, body: having(reason) });
  });

  it.each([
    [undefined, 'http://called.test'],
    ['https://shop.test/', 'https://shop.test'],
  ])('with the public URL %s is signed for %s', async (webhookPublicUrl, base) => {
    const { call } = await serving([starts(SIGNED_FIELDS)], { webhookPublicUrl });
    const sig = createHmac('sha256', 's').update(`${base}/inbound/paid`).digest('hex');
    expect(await call('', { host: 'called.test', sig })).toMatchObject({ status: 200 });
  });

  it('is checked with the present value of a secret, which stays out of the variables', async () => {
    const { call, take, environment } = await serving([
      starts({ ...keyAt('headers.key'), resultExpression: '=request' }),
    ]);
    await call('is k3y"1', { key: 'k3y"1' });
    expect(take.mock.lastCall[0].variables).toEqual({ body: 'is ***', headers: {}, params: {} });
    environment.SECRET_shop__KEY = 'new';
    expect(await call('', { key: 'k3y"1' })).toMatchObject({ status: 401 });
    delete environment.SECRET_shop__KEY;
    expect(await call()).toMatchObject({ status: 500, body: expect.not.stringContaining('KEY') });
  });

  it('has its documents stored only if an element takes it', async () => {
    const { call, take, store } = await serving([
      catches({ activationCondition: '=false' }),
      starts({ activationCondition: '=documents[1].metadata.size = 1', resultExpression: '=documents[1]' }),
    ]);
    expect([await call([255, 255]), await call([255])]).toMatchObject([{ status: 422 }, { status: 200 }]);
    expect([store.mock.calls.length, take.mock.lastCall[0].variables]).toEqual([
      1,
      { metadata: { fileName: 'body', size: 1 } },
    ]);
  });

  it('is authenticated by each version, and answered by the one whose instance waits', async () => {
    const { call, take, waiting } = await serving([
      catches({
        ...keyAt('headers.a', 'old'),
        activationCondition: '=request.headers.b != null',
        resultExpression: '=request.headers',
        [RESPONSE]: '={statusCode: 201}',
      }),
      catches(keyAt('headers.b', 'new')),
    ]);
    expect(await call('', { b: 'new' })).toMatchObject({ status: 200 });
    waiting.push({ processDefinitionKey: '1', elementId: 'hook', correlationKey: '1' });
    expect(await call('', { b: 'new' })).toMatchObject({ status: 401 });
    expect(await call('', { a: 'old', b: 'new', c: 'kept' })).toMatchObject({ status: 201 });
    expect(take.mock.lastCall[0].variables).toEqual({ c: 'kept' });
  });

  it('is read again by a version that was deployed meanwhile', async () => {
    const { call, take, deploy } = await serving([catches()]);
    deploy(catches({ [RESPONSE]: '={statusCode: 201}' }));
    take.mockImplementationOnce(failing('FAILED_PRECONDITION', errorMessageOf('OUTDATED_INBOUND_EVENT')));
    expect(await call()).toMatchObject({ status: 201 });
    expect(take.mock.calls.map(([{ inbound }]) => inbound.latestDefinitionKey)).toEqual(['1', '2']);
  });

  it('gets no challenge answered by a version that is down', async () => {
    const { call } = await serving([catches(), catches({ ...BROKEN, [VERIFICATION]: '={}' })]);
    expect(await call()).toMatchObject({ status: 503 });
  });

  it('gets 404 only while all webhooks are known', async () => {
    const gateway = mockGateway();
    vi.spyOn(gateway.rest, 'search').mockImplementationOnce(() => {
      throw gatewayError('UNAVAILABLE');
    });
    const { call, nextRound, stop, claim } = await serving([], { gateway });
    expect(await call()).toMatchObject({ status: 503 });
    await nextRound();
    expect(await call()).toMatchObject({ status: 404 });
    stop.abort();
    expect([await call(), claim.mock.calls]).toMatchObject([{ status: 503 }, []]);
  });
});

describe('a webhook', () => {
  it.each([
    [BROKEN, 'inbound.method'],
    [{ [RESPONSE]: '=(' }, RESPONSE],
    [keyAt('('), 'apiKeyLocator'],
    [keyAt('body', '="{{secrets." + "KEY}}"'), 'still has the placeholder'],
    [{ ...SIGNED, 'inbound.hmacScopes': '=["URL"]' }, 'hmacScopes'],
  ])('with %j is down, and keeps its path', async (more, problem) => {
    const { call, problems, runtime, claim } = await serving([starts(more)]);
    expect(claim).toHaveBeenCalledOnce();
    expect([await call(), problems(), runtime.listeners[0].events]).toMatchObject([
      { status: 503 },
      [having(problem)],
      [{ outcome: 'REJECTED' }],
    ]);
  });

  it('opens the default port only when it is deployed', async () => {
    const { runtime, deploy, nextRound } = await serving([], { webhookPort: undefined });
    expect(runtime.webhookUrl).toBeUndefined();
    deploy(starts());
    await nextRound();
    await expect.poll(() => runtime.webhookUrl, { interval: 1 }).toBe('http://hooks.test:8086');
  });

  it('goes down and up with its versions, and gives up its path with the last', async () => {
    const { call, deploy, nextRound, problems, claim } = await serving([]);
    const states = [];
    for (const model of [starts(), starts({ resultExpression: '=(' }), starts(), '', starts()]) {
      deploy(model);
      await nextRound();
      states.push(`${(await call()).status}, ${problems().length} down, ${claim.mock.calls.length} claimed`);
    }
    expect(states).toEqual([
      '200, 0 down, 1 claimed',
      '503, 1 down, 1 claimed',
      '200, 0 down, 1 claimed',
      '404, 0 down, 1 claimed',
      '200, 0 down, 2 claimed',
    ]);
  });

  it.each([
    [{}, 'http://hooks.test:80'],
    [{ webhookHost: '0.0.0.0' }, ''],
    [{ webhookPublicUrl: 'https://shop.test/hooks/' }, 'https://shop.test/hooks'],
  ])('with %j is shown at "%s"', async (setup, base) => {
    expect((await serving([catches()], setup)).runtime.listeners[0].address).toBe(`${base}/inbound/paid`);
  });
});

describe('a path', () => {
  it('belongs to the first element of a version that is up', async () => {
    const { call, problems } = await serving([named('c') + named('a', BROKEN) + named('b')]);
    expect([(await call()).body, problems()]).toEqual([
      'b',
      [having('a: Expected'), having("c: Its path belongs to 'b'")],
    ]);
  });

  it('stays with the process that has had it for longest', async () => {
    const { call, deploy, nextRound, problems } = await serving([]);
    deploy(named('a', {}, 'other'), 'junior');
    deploy(named('b'), 'senior');
    deploy(named('a'), 'junior');
    await nextRound();
    deploy(named('c'), 'senior');
    await nextRound();
    expect([problems(), (await call()).body]).toEqual([
      [having("a: Its path belongs to 'c' of the process 'senior', version 2")],
      'c',
    ]);
    deploy('', 'senior');
    await nextRound();
    expect([problems(), (await call()).body]).toEqual([[], 'a']);
  });

  it('gives no event to another process, and leaves its own problem to one that is down', async () => {
    const { call, deploy, nextRound, problems, take } = await serving([named('z')]);
    deploy(named('a') + named('b', BROKEN), 'junior');
    await nextRound();
    expect([(await call()).body, take.mock.calls.length]).toEqual(['z', 1]);
    expect(problems()).toEqual([having("a: Its path belongs to 'z'"), having('b: Expected')]);
  });

  it('names its oldest element to a process that wants it too', async () => {
    const { deploy, nextRound, problems } = await serving([catches(), catches()]);
    deploy(named('a'), 'junior');
    await nextRound();
    expect(problems()).toEqual([having("'hook' of the process 'order', version 1")]);
  });

  const lost = (tenantId: string) => having(`${tenantId}: Its path belongs to a process of another tenant`);
  it.each([
    ['its first tenant', {}, 'acme', 'acme', [lost('globex')]],
    ['the tenant that the engine remembers', { stored: 'globex' }, 'acme', 'globex', [lost('acme')]],
    [
      'a tenant that no longer uses it',
      { stored: 'gone' },
      'acme',
      having('503'),
      [lost('acme'), lost('globex')],
    ],
    [
      'the tenant that an operator names',
      { webhookTenants: { paid: 'globex' } },
      'globex',
      'globex',
      [lost('acme')],
    ],
    [
      'nobody if a deleted version may have had it',
      { deletes: true },
      undefined,
      having('503'),
      [having('Choose the owner'), having('Choose the owner')],
    ],
  ])('belongs to %s', async (_, { stored, deletes, webhookTenants }, proposed, body, expected) => {
    const tenantIds = ['acme', 'globex'];
    const { call, deploy, nextRound, problems, claim } = await serving([], { webhookTenants, tenantIds });
    const [deleteFirst] = ['acme', 'globex', 'acme'].map((tenantId) =>
      deploy(named(tenantId), 'order', tenantId),
    );
    if (deletes) deleteFirst();
    if (stored) claim.mockReturnValue({ tenantId: stored });
    await nextRound();
    expect([problems(), (await call()).body]).toEqual([expected, body]);
    const webhookId = createHash('sha256').update('paid').digest('hex');
    expect(claim.mock.calls).toEqual([
      [{ webhookId, tenantId: proposed, tenantIds, isMove: webhookTenants !== undefined }],
    ]);
  });

  it('is not served while its tenant cannot be read', async () => {
    const gateway = mockGateway();
    gateway.claim.mockImplementation(failing('UNAVAILABLE'));
    const { call, problems, newLines } = await serving([starts()], { gateway });
    expect([(await call()).status, problems(), newLines().at(-1)]).toEqual([
      503,
      [having('not known yet')],
      having('debug: A request to a webhook has failed'),
    ]);
    gateway.claim.mockReset();
    expect([(await call()).status, problems()]).toEqual([200, []]);
  });

  it('keeps its tenant in memory without the permission, and is claimed again each minute', async () => {
    const gateway = mockGateway();
    gateway.claim.mockImplementation(failing('PERMISSION_DENIED', 'No'));
    const { call, deploy, advance, claim, newLines } = await serving([starts()], {
      gateway,
      discoveryIntervalMs: 20_000,
    });
    expect(await call()).toMatchObject({ status: 200 });
    deploy('');
    deploy(starts(), 'order', 'other');
    await advance(60_000);
    expect([(await call()).status, claim.mock.calls.map(([{ tenantId }]) => tenantId)]).toEqual([
      503,
      ['shop', 'shop'],
    ]);
    expect(newLines().filter((line) => line.includes('cannot be stored'))).toHaveLength(1);
  });
});

describe('a request that cannot be read', () => {
  const LATIN = Buffer.from('Köln', 'latin1');
  const FORM = { 'content-type': 'application/x-www-form-urlencoded' };
  const CSV = { 'content-type': 'text/csv' };

  it.each([
    ['a form', 'city=K%F6ln', FORM, {}],
    ['a query', '', {}, { url: '/inbound/paid?city=K%F6ln' }],
    ['JSON', '{', JSON_TYPE, {}],
    ['text', LATIN, CSV, {}],
  ])('is logged, and is a problem for an hour although the webhook is up: %s', async (_, ...request) => {
    const { call, runtime, newLines, take } = await serving([
      starts({ resultExpression: '={notice: request.body}' }),
    ]);
    newLines();

    expect(await call(...request)).toMatchObject({ status: 400 });

    expect([newLines(), take.mock.calls]).toEqual([[expect.stringMatching(/^warn: .*cannot be read/)], []]);
    expect(await call()).toMatchObject({ status: 200 });
    expect(runtime.listeners).toMatchObject([{ problem: undefined, eventProblem: having('400: The ') }]);
    const later = vi
      .spyOn(performance, 'now')
      .mockReturnValue(performance.now() + UNREADABLE_EVENT_PROBLEM_MS);
    onTestFinished(() => later.mockRestore());
    expect(runtime.listeners).toMatchObject([{ eventProblem: undefined }]);
  });

  it.each([SIGNED, keyAt('headers.key')])(
    'is no problem if its sender is not authenticated: %j',
    async (guard) => {
      const { call, runtime } = await serving([starts(guard)]);

      expect(await call('{', JSON_TYPE, { url: '/inbound/paid?a=%FF' })).toMatchObject({ status: 401 });
      expect(runtime.listeners).toMatchObject([{ eventProblem: undefined }]);
    },
  );

  it('is taken by a model that reads only its document', async () => {
    const { call, store } = await serving([starts({ resultExpression: '={file: documents[1]}' })]);

    expect(await call(LATIN, CSV)).toMatchObject({ status: 200 });
    expect(store).toHaveBeenCalledWith(expect.objectContaining({ content: LATIN }));
  });
});
