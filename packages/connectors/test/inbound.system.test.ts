import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { exportJWK, generateKeyPair, SignJWT } from 'jose';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { defineInboundConnector, input, startConnectors } from '../src/index.js';
import { MAX_WEBHOOK_BODY_BYTES, MAX_WEBHOOK_PARTS } from '../src/limits.js';
import {
  type Harness,
  processXml,
  startHarness,
  startTarget,
  taskExtensions,
} from '@grevy/test-support/connectors/connector-harness';
import {
  boundaryEvent,
  catchEvent,
  message,
  type Properties,
  startEvent,
  webhook,
} from '@grevy/test-support/connectors/inbound-models';
import { GatewayDocuments } from '../src/gateway/documents.js';

const KEY = 'k3y"with\\quote';
const environment: Record<string, string> = { SECRET_USER: 'admin', SECRET_KEY: KEY };
const feeds: { inputs: unknown; context: unknown }[] = [];
const feed = defineInboundConnector({
  type: 'acme:feed',
  inputs: { topic: input.object({ name: input.text, sizes: input.list(input.number) }) },
  async listen(inputs, context) {
    feeds.push({ inputs, context });
    await once(context.signal, 'abort');
  },
});

let harness: Harness;
beforeAll(async () => {
  harness = await startHarness({
    environment,
    webhookPort: 0,
    discoveryIntervalMs: 20,
    inboundConnectors: [feed],
  });
});
afterAll(() => harness.stop());

const eventually = <T>(check: () => T) => vi.waitFor(check, { timeout: 20_000, interval: 5 });
const listenersOf = (id: string) =>
  harness.connectors.listeners().filter((each) => each.processDefinitionId === id);
const problemsOf = (id: string) => listenersOf(id).flatMap(({ problem }) => problem ?? []);
const urlOf = (path: string) => `${harness.connectors.webhookUrl()}/inbound/${path}`;
const hmac = (data: string, algorithm = 'sha256') => createHmac(algorithm, KEY).update(data);
const now = () => Math.floor(Date.now() / 1000);

/** Returns when the connectors have seen the new version. */
async function deploy(id: string, elements: string, beside = '') {
  const { deployments } = await harness.deploy(processXml(id, elements, beside));
  const { version } = deployments[0].process;
  await eventually(() =>
    expect(listenersOf(id).flatMap((each) => each.elements.map((element) => element.version))).toContain(
      version,
    ),
  );
}

async function call(path: string, body?: unknown, headers: Properties = {}, method = 'POST') {
  const isJson = typeof body === 'object' && !(body instanceof FormData || body instanceof URLSearchParams);
  const response = await fetch(urlOf(path), {
    method,
    headers: { ...(isJson && { 'Content-Type': 'application/json' }), ...headers },
    body: isJson ? JSON.stringify(body) : (body as unknown),
  });
  const text = await response.text();
  const json = response.headers.get('content-type')?.includes('json') ? JSON.parse(text) : undefined;
  return { status: response.status, headers: response.headers, text, json };
}

const statusOf = async (...parameters: Parameters<typeof call>) => (await call(...parameters)).status;

/** A process named like its path, which responds with the event as its instance got it. */
async function deployEcho(path: string, more: Properties = {}) {
  const echo = {
    resultVariable: 'event',
    synchronousResponse: 'true',
    'inbound.responseExpression': '={body: correlation.variables.event}',
  };
  await deploy(path, startEvent('hook', webhook(path, { ...echo, ...more })));
}

async function startInstance(bpmnProcessId: string, variables: object) {
  const { processInstanceKey } = await harness.client.createProcessInstance({ bpmnProcessId, variables });
  await eventually(async () =>
    expect(await harness.search('message-subscriptions', { processInstanceKey })).toHaveLength(1),
  );
  return processInstanceKey;
}

const BY_ORDER = {
  correlationKeyExpression: '=request.body.order',
  resultExpression: '={paid: request.body.amount}',
};

describe('a webhook', () => {
  it('starts an instance, keeps numbers exact, and warns that it has no authentication', async () => {
    await deploy(
      'orders',
      startEvent(
        'hook',
        webhook('orders', {
          'inbound.method': 'post',
          activationCondition: '=request.body.id != null',
          resultExpression: '={id: request.body.id, from: request.params.from}',
          'inbound.responseExpression':
            '={statusCode: 201, headers: {"X-Tenant": correlation.tenantId}, body: {key: string(correlation.processInstanceKey)}}',
        }),
      ),
    );
    const response = await call('orders?from=a+b', '{"id": 9007199254740993}');
    expect([response.status, response.headers.get('x-tenant')]).toEqual([201, '<default>']);
    expect((await harness.endOf(response.json.key)).variables).toEqual({
      id: 9007199254740993n,
      from: 'a b',
    });
    expect(await statusOf('orders', {})).toBe(422);
    expect(await statusOf('orders', undefined, {}, 'GET')).toBe(405);
    expect(await statusOf('orders', '{', { 'Content-Type': 'application/json' })).toBe(400);
    expect(await statusOf('orders', 'x'.repeat(MAX_WEBHOOK_BODY_BYTES + 1))).toBe(413);
    expect(await statusOf('unknown', {})).toBe(404);
    expect(harness.logLines).toContainEqual(expect.stringMatching(/'orders'.*no authentication/));
  });

  it('reads forms and XML, and stores the parts of a multipart request', async () => {
    await deployEcho('bodies');
    expect((await call('bodies', new URLSearchParams('a=1&b=2&b=3'))).json.request.body).toEqual({
      a: '1',
      b: ['2', '3'],
    });
    expect((await call('bodies', '<a/>', { 'Content-Type': 'text/xml' })).json.request.body).toBe('<a/>');
    expect((await call('bodies', undefined, {}, 'GET')).json.request.body).toEqual({});
    expect(await statusOf('bodies', 'x'.repeat(2_000_000))).toBe(413);
    const form = new FormData();
    form.append('scan', new Blob([Buffer.from([0, 255, 1])], { type: 'image/png' }), 'größe.png');
    form.append('note', 'urgent');
    const { request, documents } = (await call('bodies', form)).json;
    expect(request.body).toEqual({ note: 'urgent' });
    expect(documents[0].metadata).toMatchObject({ fileName: 'größe.png', contentType: 'image/png' });
    const { documentId, contentHash } = documents[0];
    const stored = await harness.rest.send({
      method: 'GET',
      path: `/documents/${documentId}?contentHash=${contentHash}`,
    });
    expect([...stored.body]).toEqual([0, 255, 1]);
    const cutOff = '--b\r\nContent-Disposition: form-data; name="a"\r\n\r\nhalf';
    for (const type of ['multipart/form-data; boundary=b', 'multipart/form-data'])
      for (const body of [cutOff, 'nothing'])
        expect(await statusOf('bodies', body, { 'Content-Type': type })).toBe(400);
    for (let part = 0; part < MAX_WEBHOOK_PARTS; part++) form.append('more', 'x');
    expect(await statusOf('bodies', form)).toBe(413);
  });

  it('stores no document of a request that no element takes', async () => {
    await deployEcho('picky', { activationCondition: '=documents[1].metadata.size = 3' });
    const create = vi.spyOn(GatewayDocuments.prototype, 'create');
    const statusWith = (content: string) => {
      const form = new FormData();
      form.append('scan', new Blob([content]), 'scan.txt');
      return statusOf('picky', form);
    };

    expect([await statusWith('ab'), await statusWith('abc')]).toEqual([422, 200]);
    expect(create).toHaveBeenCalledTimes(1);
  });

  it('publishes a message once for each id, and drops unmatched events if it is told to', async () => {
    const properties = webhook('once', {
      messageIdExpression: '=request.body.id',
      activationCondition: '=request.body.id > 0',
      consumeUnmatchedEvents: 'true',
      'inbound.responseBodyExpression': '=if correlation.messageKey = null then "<none>" else "published"',
    });
    await deploy('once', startEvent('hook', properties, 'once'), message('once'));
    const texts = [];
    for (const id of [1, 1, 0]) texts.push((await call('once', { id })).text);
    expect(texts).toEqual(['published', '&lt;none&gt;', '&lt;none&gt;']);
    await eventually(async () =>
      expect(await harness.search('process-instances', { processDefinitionId: 'once' })).toHaveLength(1),
    );
  });

  it('buffers a message for a catch event, and needs a correlation key', async () => {
    await deploy(
      'payment',
      catchEvent('hook', webhook('payment', BY_ORDER), 'paid'),
      message('paid', '=order'),
    );
    expect(await statusOf('payment', { amount: 1 })).toBe(422);
    expect(await call('payment', { order: 7, amount: 5 })).toMatchObject({ status: 200, text: '' });
    const { processInstanceKey } = await harness.client.createProcessInstance({
      bpmnProcessId: 'payment',
      variables: { order: 7 },
    });
    expect((await harness.endOf(processInstanceKey)).variables).toEqual({ order: 7, paid: 5 });
  });

  it('correlates to a boundary event synchronously, and responds 404 if nothing waits', async () => {
    const properties = webhook('cancel', {
      ...BY_ORDER,
      synchronousResponse: 'true',
      'inbound.responseExpression': '={body: string(correlation.processInstanceKey)}',
    });
    await deploy('cancel', boundaryEvent('hook', properties, 'cancel'), message('cancel', '=order'));
    expect(await statusOf('cancel', { order: 'a' })).toBe(404);
    const key = await startInstance('cancel', { order: 'a' });
    expect((await call('cancel', { order: 'a', amount: 2 })).text).toBe(key);
    expect((await harness.endOf(key)).variables.paid).toBe(2);
  });

  it('responds 503 while the engine cannot be reached', async () => {
    let isDown = false;
    const proxy = await startTarget(async ({ method, url, body }, response) => {
      if (isDown) return response.destroy();
      const forwarded = await fetch(new URL(url, harness.rest.url), {
        method,
        headers: { 'Content-Type': 'application/json' },
        body: body.length > 0 ? body : undefined,
      });
      return response.writeHead(forwarded.status).end(await forwarded.text());
    });
    await deployEcho('outage');
    const second = await startConnectors({
      ...harness.connectorOptions,
      types: ['io.camunda:webhook:1'],
      client: { ...harness.connectorOptions.client, restAddress: proxy.url },
    });
    try {
      const status = async () =>
        (await fetch(`${second.webhookUrl()}/inbound/outage`, { method: 'HEAD' })).status;
      await eventually(async () => expect(await status()).toBe(200));
      isDown = true;
      expect(await status()).toBe(503);
    } finally {
      await second.stop(0);
      await proxy.close();
    }
  });

  it('cannot be called by an outbound connector that was only allowed loopback', async () => {
    const { incident } = await harness.runTask({
      type: 'io.camunda:http-json:1',
      inputs: { url: urlOf('orders') },
    });
    expect(incident).toContain('a port of Grevy itself');
  });
});

describe('the authentication of a webhook', () => {
  const signed = (more: Properties = {}) => ({
    'inbound.shouldValidateHmac': 'enabled',
    'inbound.hmacSecret': '{{secrets.KEY}}',
    'inbound.hmacHeader': 'X-Signature',
    'inbound.hmacAlgorithm': 'sha_256',
    ...more,
  });

  it('checks an HMAC of the raw body, after the verification expression', async () => {
    await deployEcho(
      'raw',
      signed({
        'inbound.verificationExpression':
          '=if request.body.challenge != null then {body: {challenge: request.body.challenge}} else null',
      }),
    );
    const body = '{ "a":  1 }';
    const { json } = await call('raw', body, { 'X-Signature': `sha256=${hmac(body).digest('hex')}` });
    expect(json.request.body).toEqual({ a: 1 });
    expect(json.request.headers).not.toHaveProperty('x-signature');
    expect(await statusOf('raw', body, { 'X-Signature': hmac(body).digest('base64') })).toBe(200);
    expect(await statusOf('raw', '{"a":1}', { 'X-Signature': hmac(body).digest('hex') })).toBe(401);
    expect(await statusOf('raw', body)).toBe(401);
    expect((await call('raw', { challenge: 'c' })).json).toEqual({ challenge: 'c' });
  });

  it('checks an HMAC of the URL with the parameters or the body', async () => {
    await deployEcho(
      'scopes',
      signed({ 'inbound.hmacAlgorithm': 'sha_1', 'inbound.hmacScopes': '=["URL","PARAMETERS","BODY"]' }),
    );
    const over = (rest: string) => ({ 'X-Signature': hmac(urlOf('scopes') + rest, 'sha1').digest('base64') });
    expect(await statusOf('scopes?b=x%20y&a=1&b=2', undefined, over('?b=x+y&a=1'), 'GET')).toBe(200);
    expect(await statusOf('scopes?b=z&a=1', undefined, over('?b=x+y&a=1'), 'GET')).toBe(401);
    expect(await statusOf('scopes', new URLSearchParams('b=2&a=1'), over('a1b2'))).toBe(200);
    expect(await statusOf('scopes', { b: '2', a: '1' }, over('a1b2'))).toBe(200);
    expect(await statusOf('scopes', '[1, 2]', over('[1,2]'))).toBe(200);
    expect(await statusOf('scopes', { a: '1', b: {} }, over('a1b'))).toBe(401);
  });

  it('refuses a signed timestamp that is too old', async () => {
    await deployEcho(
      'timed',
      signed({ 'inbound.hmacScopes': '=["BODY","TIMESTAMP"]', 'inbound.hmacTimestampHeader': 'X-Time' }),
    );
    const at = (time: number) =>
      statusOf('timed', 'x', { 'X-Time': `${time}`, 'X-Signature': hmac(`${time}:x`).digest('hex') });
    expect([await at(now()), await at(now() - 600)]).toEqual([200, 401]);
  });

  it("checks Slack's signature", async () => {
    await deployEcho('slack', {
      'inbound.type': 'io.camunda:slack-webhook:1',
      'inbound.slackSigningSecret': '{{secrets.KEY}}',
    });
    const [form, time] = [new URLSearchParams({ command: '/order', text: 'tea' }), now()];
    const headers = {
      'X-Slack-Request-Timestamp': `${time}`,
      'X-Slack-Signature': `v0=${hmac(`v0:${time}:${form}`).digest('hex')}`,
    };
    expect((await call('slack', form, headers)).json.connectorData.text).toBe('tea');
    expect(await statusOf('slack', new URLSearchParams({ text: 'rum' }), headers)).toBe(401);
  });

  it('checks a password, and keeps it out of the variables', async () => {
    await deployEcho('basic', {
      'inbound.auth.type': 'BASIC',
      'inbound.auth.username': 'ada',
      'inbound.auth.password': 'pä:ss',
    });
    const as = (pair: string) =>
      call('basic', {}, { Authorization: `Basic ${Buffer.from(pair).toString('base64')}` });
    expect(Object.keys((await as('ada:pä:ss')).json.request.headers)).not.toContain('authorization');
    expect((await as('ada:other')).status).toBe(401);
  });

  it('leaves the secret user name in an event, masks the password, and logs that', async () => {
    await deployEcho('names', {
      'inbound.auth.type': 'BASIC',
      'inbound.auth.username': '{{secrets.USER}}',
      'inbound.auth.password': '{{secrets.KEY}}',
    });
    const headers = { Authorization: `Basic ${Buffer.from(`admin:${KEY}`).toString('base64')}` };
    const body = { admin: 'admin', sport: 'badminton' };
    const warning = expect.stringMatching(/'names'.*A credential was found in an event/);

    expect((await call('names', body, headers)).json.request.body).toEqual(body);
    expect(harness.logLines).not.toContainEqual(warning);
    expect((await call('names', { echo: KEY }, headers)).json.request.body).toEqual({ echo: '***' });
    expect(harness.logLines).toContainEqual(warning);
  });

  it('finds an API key, keeps it out of the variables, and replaces no placeholder of the caller', async () => {
    await deployEcho('key', {
      'inbound.auth.type': 'APIKEY',
      'inbound.auth.apiKey': '="{{secrets.KEY}}"',
      'inbound.auth.apiKeyLocator': '=split(request.headers.authorization, " ")[2]',
    });
    const { request } = (
      await call('key', { a: '{{secrets.KEY}}', b: `is ${KEY}` }, { Authorization: `Bearer ${KEY}` })
    ).json;
    expect(request.body).toEqual({ a: '{{secrets.KEY}}', b: 'is ***' });
    expect(request.headers).not.toHaveProperty('authorization');
    expect([await statusOf('key', {}), await statusOf('key', {}, { Authorization: 'Bearer x' })]).toEqual([
      401, 401,
    ]);
  });

  it('checks the signature, expiry, audience and permissions of a token', async () => {
    const [own, foreign] = await Promise.all([generateKeyPair('ES256'), generateKeyPair('ES256')]);
    const issuer = await startTarget(async () => ({ keys: [await exportJWK(own.publicKey)] }));
    try {
      await deployEcho('jwt', {
        'inbound.auth.type': 'JWT',
        'inbound.auth.jwt.jwkUrl': issuer.url,
        'inbound.auth.jwt.audience': 'hooks',
        'inbound.auth.jwt.permissionsExpression': '=roles',
        'inbound.auth.jwt.requiredPermissions': '=["write"]',
      });
      await eventually(async () => expect(await statusOf('jwt', {})).toBe(401));
      const withToken = async (claims: object, key = own.privateKey) => {
        const token = new SignJWT({ aud: 'hooks', exp: now() + 600, roles: ['read', 'write'], ...claims });
        return statusOf(
          'jwt',
          {},
          { Authorization: `Bearer ${await token.setProtectedHeader({ alg: 'ES256' }).sign(key)}` },
        );
      };
      expect(await withToken({})).toBe(200);
      expect(await withToken({ roles: ['read'] })).toBe(403);
      for (const claims of [{ exp: now() - 5 }, { exp: undefined }, { aud: 'other' }])
        expect(await withToken(claims)).toBe(401);
      expect(await withToken({}, foreign.privateKey)).toBe(401);
      expect(issuer.requests).toHaveLength(1);
    } finally {
      await issuer.close();
    }
  });
});

describe('the listeners of what is deployed', () => {
  const saying = (path: string, text: string, more: Properties = {}) =>
    webhook(path, { 'inbound.responseExpression': `={body: "${text}"}`, ...more });

  it('say why they are down, and give the path to the corrected version', async () => {
    const basic = {
      'inbound.auth.type': 'BASIC',
      'inbound.auth.username': 'a',
      'inbound.auth.password': '{{secrets.NONE}}',
    };
    await deploy('broken', startEvent('hook', saying('broken', 'first', basic)));
    expect(await statusOf('broken', {})).toBe(503);
    expect(problemsOf('broken')).toEqual([expect.stringContaining("The secret 'NONE' does not exist")]);
    await deploy('broken', startEvent('hook', saying('broken', 'second', { resultExpression: '={a:' })));
    expect(await statusOf('broken', {})).toBe(503);
    expect(problemsOf('broken')).toEqual([expect.stringContaining('resultExpression is not valid')]);
    await deploy('broken', startEvent('hook', saying('broken', 'third')));
    expect((await call('broken', {})).text).toBe('third');
    await deploy('broken', startEvent('hook', { 'inbound.type': 'io.camunda:aws-sqs:1' }));
    expect(await statusOf('broken', {})).toBe(404);
    expect(problemsOf('broken')).toEqual([
      expect.stringContaining("No inbound connector has the type 'io.camunda:aws-sqs:1'"),
    ]);
  });

  it('go down and up with the versions that share them', async () => {
    const statuses = [];
    for (const resultExpression of ['={a: 1}', '={a:', '={a: 2}']) {
      await deploy(
        'edited',
        startEvent('hook', webhook('edited', { deduplicationMode: 'AUTO', resultExpression })),
      );
      statuses.push(await statusOf('edited', {}));
    }
    expect(statuses).toEqual([200, 503, 200]);
  });

  it('leave a path with the process that has had it for longest', async () => {
    await deploy('junior', startEvent('hook', saying('elsewhere', 'junior')));
    await deploy('senior', startEvent('hook', saying('shared', 'senior 1')));
    await deploy('junior', startEvent('hook', saying('shared', 'junior')));
    await deploy('senior', startEvent('hook', saying('shared', 'senior 2')));
    expect((await call('shared', {})).text).toBe('senior 2');
    expect(problemsOf('junior')).toEqual([
      expect.stringContaining("belongs to 'hook' of the process 'senior'"),
    ]);
    await deploy('senior', startEvent('hook', saying('moved', 'senior 3')));
    expect((await call('shared', {})).text).toBe('junior');
    expect(problemsOf('junior')).toEqual([]);
  });

  it('keep the catch event of an older version while an instance waits there', async () => {
    const version = (text: string) =>
      deploy('aging', catchEvent('hook', saying('aging', text, BY_ORDER), text), message(text, '=order'));
    await version('old');
    const key = await startInstance('aging', { order: 1 });
    await version('new');
    expect((await call('aging', { order: 1, amount: 3 })).text).toBe('old');
    expect((await harness.endOf(key)).variables.paid).toBe(3);
    await eventually(() => expect(listenersOf('aging')).toHaveLength(1));
    expect((await call('aging', { order: 2 })).text).toBe('new');
  });

  it('are shared by deduplication, and give an event to exactly one element', async () => {
    const starts = ['a', 'b'].map((name) =>
      startEvent(
        name,
        webhook('forked', {
          deduplicationMode: 'AUTO',
          activationCondition: `=request.body.${name} = true`,
          resultExpression: `={by: "${name}"}`,
          synchronousResponse: 'true',
          'inbound.responseExpression': '={body: string(correlation.processInstanceKey)}',
        }),
        `forked-${name}`,
      ),
    );
    await deploy('forked', starts.join(''), message('forked-a') + message('forked-b'));
    expect(listenersOf('forked')).toHaveLength(1);
    expect((await harness.endOf((await call('forked', { b: true })).text)).variables).toEqual({ by: 'b' });
    expect((await call('forked', { a: true, b: true })).json).toMatchObject({
      status: 422,
      detail: expect.stringContaining('only one element'),
    });
  });

  it("run a connector of one's own, across versions with the same settings", async () => {
    const properties = (result: string, name = '{{secrets.KEY}}') => ({
      'inbound.type': 'acme:feed',
      'topic.name': name,
      'topic.sizes': '=[1, 2]',
      deduplicationMode: 'MANUAL',
      deduplicationId: 'news',
      resultVariable: result,
    });
    await deploy('feed', startEvent('item', properties('first')));
    await deploy('feed', startEvent('item', properties('second')));
    expect(feeds.map(({ inputs }) => inputs)).toEqual([{ topic: { name: KEY, sizes: [1, 2] } }]);
    const { processInstanceKey } = await feeds[0].context.correlate({ echo: KEY });
    expect((await harness.endOf(processInstanceKey)).variables).toEqual({ second: { echo: '***' } });
    await deploy('feed', startEvent('item', properties('third', 'other')));
    expect(feeds.map(({ context }) => context.signal.aborted)).toEqual([true, false]);
  });
});

describe('HTTP polling', () => {
  const polling = (url: string) => ({
    'inbound.type': 'io.camunda:http-polling:1',
    method: 'get',
    url: `="${url}/" + order`,
    'authentication.type': 'bearer',
    'authentication.token': '{{secrets.KEY}}',
    httpRequestInterval: 'PT0.01S',
    activationCondition: '=body.state = "done"',
    correlationKeyExpression: '=body.order',
    resultExpression: '={seen: body.seen}',
  });

  it('repeats the request of each waiting instance, also after a failure, until the condition holds', async () => {
    const target = await startTarget(({ url, headers }, response) => {
      const count = target.requests.filter((each) => each.url === url).length;
      if (count === 1) return response.writeHead(500).end();
      return { order: url.slice(1), state: count < 3 ? 'open' : 'done', seen: headers.authorization };
    });
    try {
      await deploy('poll', catchEvent('wait', polling(target.url), 'polled'), message('polled', '=order'));
      const keys = await Promise.all(['a', 'b'].map((order) => startInstance('poll', { order })));
      for (const key of keys) expect((await harness.endOf(key)).variables.seen).toBe('Bearer ***');
      expect(harness.logLines).toContainEqual(
        expect.stringContaining(`Polling for the instance ${keys[0]} has failed`),
      );
    } finally {
      await target.close();
    }
  });

  it.each([
    [
      'a sub-process',
      '<zeebe:ioMapping><zeebe:input source="=&quot;inner&quot;" target="order"/></zeebe:ioMapping>',
      '',
      ['/inner'],
    ],
    [
      'the items of a loop',
      '',
      `<bpmn:multiInstanceLoopCharacteristics><bpmn:extensionElements>
        <zeebe:loopCharacteristics inputCollection="=orders" inputElement="order"/>
      </bpmn:extensionElements></bpmn:multiInstanceLoopCharacteristics>`,
      ['/x', '/y'],
    ],
  ])('reads the variables of %s', async (_, mapping, loop, urls) => {
    const target = await startTarget(({ url }) => ({ order: url.slice(1), state: 'done' }));
    const id = `scoped-${urls.length}`;
    try {
      await deploy(
        id,
        `<bpmn:startEvent id="begin"/><bpmn:sequenceFlow id="enter" sourceRef="begin" targetRef="scope"/>
        <bpmn:subProcess id="scope"><bpmn:extensionElements>${mapping}</bpmn:extensionElements>${loop}
          ${catchEvent('wait', polling(target.url), id)}
        </bpmn:subProcess>`,
        message(id, '=order'),
      );
      const variables = { order: 'outer', orders: ['x', 'y'] };
      const started = await harness.client.createProcessInstance({ bpmnProcessId: id, variables });
      await harness.endOf(started.processInstanceKey);
      expect([...new Set(target.requests.map(({ url }) => url))].sort()).toEqual(urls);
    } finally {
      await target.close();
    }
  });

  it('goes on at a boundary event that does not interrupt', async () => {
    const target = await startTarget(() => ({ order: 'c', state: 'done' }));
    try {
      await deploy(
        'watch',
        boundaryEvent('wait', polling(target.url), 'watched', false),
        message('watched', '=order'),
      );
      const processInstanceKey = await startInstance('watch', { order: 'c' });
      await eventually(async () =>
        expect(
          (await harness.search('element-instances', { processInstanceKey, elementId: 'wait' })).length,
        ).toBeGreaterThan(2),
      );
      await harness.client.cancelProcessInstance({ processInstanceKey });
    } finally {
      await target.close();
    }
  });
});

describe('an external document', () => {
  let target;
  let processes = 0;
  const reference = (type: unknown = ' External') => ({
    'camunda.document.type': type,
    url: `${target.url}/page`,
  });
  const getJson = (content: unknown) => ({
    'camunda.function.type': 'getJson',
    params: [{ 'camunda.document.type': 'inline', content: JSON.stringify(content) }],
  });
  const post = (body: string) => ({
    type: 'io.camunda:http-json:1',
    inputs: { url: target.url, method: 'POST', body },
  });
  beforeAll(async () => {
    target = await startTarget(() => reference());
  });
  afterAll(() => target.close());

  it.each([
    ['the body', 'request.body', () => [{ comment: reference() }], 0],
    ['JSON in a field', 'from json(request.body.text)', () => ({ text: JSON.stringify(reference()) }), 0],
    ['a function', 'null', () => getJson(reference()), 0],
    ['a computed type', 'null', () => reference(getJson('external')), 0],
    [
      'the model',
      '{"camunda.document.type": "external", url: request.body.url}',
      () => ({ url: reference().url }),
      1,
    ],
  ])('is fetched only if the model names it: %s', async (_name, expression, body, downloads) => {
    const id = `external-${++processes}`;
    const start = webhook(id, {
      resultVariable: 'event',
      resultExpression: `={data: ${expression}}`,
      'inbound.responseExpression': '={body: {key: string(correlation.processInstanceKey)}}',
    });
    const task = taskExtensions(
      post('=[data, event.request.body, {"camunda.function.type": "base64", params: ["a"]}]'),
    );
    await deploy(
      id,
      `${startEvent('start', start)}<bpmn:sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
      <bpmn:serviceTask id="task">${task}</bpmn:serviceTask>`,
    );
    target.requests.length = 0;

    const { status, json } = await call(id, body());
    await harness.endOf(json.key);

    expect(status).toBe(200);
    expect(target.requests.filter(({ url }) => url === '/page')).toHaveLength(downloads);
  });

  it('in a response raises an incident where it would be fetched', async () => {
    const { variables } = await harness.runTask({ ...post('a'), headers: { resultVariable: 'response' } });

    expect((await harness.runTask(post('=response.body'), variables)).incident).toContain(
      'build the reference in the model',
    );
  });
});
