// The stored credentials of Camunda 8.10, with the real REST and GraphQL connectors (spec 34 §3.5).
import { describe, expect, it, onTestFinished } from 'vitest';
import { processXml, taskExtensions } from '@grevy/test-support/connectors/connector-models';
import { TestEngine } from '../src/index.js';
import '../src/vitest.js';

const SECRET = 'a-long-s3cret-value';
const KEY = 'camunda.secrets.KEY';
const ERP = 'https://erp.example.com/api';
const BEARER = { authentication: { type: 'bearer', token: KEY }, url: ERP };
const CLIENT = { oauthTokenEndpoint: 'https://login.example.com/token', clientId: 'grevy' };
const GRAPHQL = 'io.camunda:connector-graphql:1';
const REFERENCE = { kind: 'SECRET_REFERENCE' } as const;

async function scene(
  credential,
  inputs = {},
  { type = 'io.camunda:http-json:1', around = (task: string) => task, ...options } = {},
) {
  const engine = await TestEngine.start({ secrets: { KEY: SECRET, OTHER: 'another-s3cret' }, ...options });
  onTestFinished(() => engine.close());
  const extensions = taskExtensions({
    type,
    inputs: { authenticationConfiguration: '=camunda.vars.env.erp', ...inputs },
    headers: {
      resultVariable: 'result',
      errorExpression: '=if error.code = "404" then null else ignoreError({result: result})',
    },
  });
  const elements = `<bpmn:startEvent id="start"/><bpmn:sequenceFlow id="f" sourceRef="start" targetRef="call"/>
    <bpmn:serviceTask id="call">${extensions}</bpmn:serviceTask>`;
  const model = { name: 'order.bpmn', content: processXml('order', around(elements)) };
  await engine.deploy(model);
  if (credential !== undefined) await engine.setClusterVariable('erp', credential, REFERENCE);
  const api = engine
    .http(type === GRAPHQL ? 'POST' : 'GET', /./)
    .respond(({ headers }) => ({ body: headers }));
  return { engine, api, model };
}

const problemOf = (instance) => instance.incidents[0]?.errorMessage;

it.each([
  [{ type: 'bearer', token: KEY }, { headers: { authorization: `Bearer ${SECRET}` } }],
  [
    { type: 'basic', username: 'ann', password: KEY },
    { headers: { authorization: `Basic ${btoa(`ann:${SECRET}`)}` } },
  ],
  [{ type: 'apiKey', apiKeyLocation: 'headers', name: 'X-A', value: KEY }, { headers: { 'x-a': SECRET } }],
  [{ type: 'apiKey', apiKeyLocation: 'query', name: 'a', value: KEY }, { url: `${ERP}?a=${SECRET}` }],
  [{ type: 'noAuth' }, { url: ERP }],
])('authenticates with %j, and masks the secret in the result', async (authentication, request) => {
  const { engine, api } = await scene({ authentication, url: ERP });

  const instance = await engine.start('order');

  expect(instance).toHaveCompleted();
  expect(api.requests).toMatchObject([request]);
  expect(JSON.stringify(instance.variables)).toContain('grevy-connectors');
  expect(JSON.stringify(instance.variables)).not.toMatch(new RegExp(`${SECRET}|${btoa(`ann:${SECRET}`)}`));
});

it.each([
  {
    type: 'oauth-client-credentials-flow',
    ...CLIENT,
    clientSecret: KEY,
    clientAuthentication: 'credentialsBody',
  },
  { type: 'oauth-refresh-token', oauthRefreshToken: { ...CLIENT, refreshToken: KEY } },
  { type: 'oauth-refresh-token', ...CLIENT, refreshToken: KEY },
])('keeps the token of %j until the credential changes', async (authentication) => {
  const { engine, api } = await scene({ authentication }, { url: ERP });
  let count = 0;
  const login = engine
    .http('POST', CLIENT.oauthTokenEndpoint)
    .respond(() => ({ body: { access_token: `token-${++count}`, expires_in: 3600 } }));

  await engine.start('order');
  await engine.start('order');
  const changed = JSON.parse(JSON.stringify(authentication).replace('.KEY', '.OTHER'));
  await engine.setClusterVariable('erp', { authentication: changed });
  await engine.start('order');

  expect(JSON.stringify(login.requests[0].body)).toContain(SECRET);
  expect(api.requests.map(({ headers }) => headers.authorization)).toEqual(
    [1, 1, 2].map((n) => `Bearer token-${n}`),
  );
});

it.each([
  ['https://own.example.com/a', 'https://own.example.com/a'],
  ['', ERP],
  ['=" "', ERP],
  ['=null', ERP],
])('with the URL %j in the element, calls %s', async (url, expected) => {
  const { engine, api } = await scene(BEARER, { url });
  await engine.start('order');
  expect(api.requests).toMatchObject([{ url: expected }]);
});

it("does not take the credential's URL for a URL that lacks a variable", async () => {
  const { engine, api } = await scene(BEARER, { url: `="${ERP}/orders/" + id` });
  await engine.start('order');
  expect(api.requests).toEqual([]);
});

it.each([
  { 'authentication.type': 'bearer', 'authentication.token': '{{secrets.GONE}}' },
  { 'authentication.type': 'bearer', 'authentication.token': '=camunda.secrets.GONE' },
  { 'authentication.type': 'kerberos', 'authentication.username': '=[1]' },
])('ignores the replaced fields %j', async (leftOver) => {
  const rest = await scene(BEARER, leftOver);
  const older = Object.entries(leftOver).map(([name, source]) => [`graphql.${name}`, source]);
  const inputs = { ...leftOver, ...Object.fromEntries(older), 'graphql.query': '{ a }' };
  const graphql = await scene(BEARER, inputs, { type: GRAPHQL });

  for (const { engine, api } of [rest, graphql]) {
    expect(await engine.start('order')).toHaveCompleted();
    expect(api.requests).toMatchObject([{ url: ERP, headers: { authorization: `Bearer ${SECRET}` } }]);
  }
});

it.each(['', '=null'])("uses the element's authentication if %j chooses no credential", async (source) => {
  const own = { url: ERP, 'authentication.type': 'bearer', 'authentication.token': '=camunda.secrets.OTHER' };
  const { engine, api } = await scene(BEARER, { ...own, authenticationConfiguration: source });
  await engine.start('order', { authenticationConfiguration: BEARER });
  expect(api.requests).toMatchObject([{ headers: { authorization: 'Bearer another-s3cret' } }]);
});

it.each([
  [undefined, 'has no cluster variable'],
  [null, "the context 'authentication'"],
  ['text', "the context 'authentication'"],
  [{ url: ERP }, "the context 'authentication'"],
  [{ authentication: {} }, "field 'authentication.type' is missing"],
  [{ authentication: { type: 'bearer' } }, "field 'authentication.token' is missing"],
  [{ ...BEARER, url: {} }, "field 'url'"],
  [{ authentication: { type: 'bearer', token: '{{secrets.KEY}}' } }, 'placeholder {{secrets.KEY}}'],
])(
  'has an incident for the credential %j, and a retry reads the corrected one',
  async (credential, reason) => {
    const own = { url: ERP, 'authentication.type': 'bearer', 'authentication.token': '{{secrets.KEY}}' };
    const { engine, api } = await scene(credential, own);

    const instance = await engine.start('order');
    expect(problemOf(instance)).toContain("The credential 'erp' cannot be used");
    expect(problemOf(instance)).toContain(reason);
    expect(api.requests).toEqual([]);

    await engine.setClusterVariable('erp', BEARER, REFERENCE);
    await engine.jobAt('call').updateRetries(1);
    await engine.resolveIncidentAt('call');
    expect(api.requests).toMatchObject([{ headers: { authorization: `Bearer ${SECRET}` } }]);
  },
);

it('resolves no secret in a cluster variable of the kind JSON', async () => {
  const { engine } = await scene(undefined);
  await engine.setClusterVariable('erp', BEARER);
  expect(problemOf(await engine.start('order'))).toContain('of the kind SECRET_REFERENCE');
});

it("does not use another tenant's credential", async () => {
  const { engine, api, model } = await scene(undefined, {}, { tenants: ['acme'] });
  await engine.setClusterVariable('erp', BEARER, { ...REFERENCE, tenantId: 'acme' });
  await engine.tenant('acme').deploy(model);

  expect(problemOf(await engine.start('order'))).toContain("The credential 'erp' cannot be used");
  expect(await engine.tenant('acme').start('order')).toHaveCompleted();
  expect(api.requests).toHaveLength(1);
});

it('lets no process variable pose as a credential', async () => {
  const posing = { authentication: { type: 'noAuth' }, url: 'https://other.example.com/' };
  const { engine, api } = await scene(BEARER, { headers: '={"X-Key": "{{secrets.OTHER}}"}' });
  const instance = await engine.start('order', { camunda: { vars: { env: { erp: posing } } } });
  expect(problemOf(instance)).toContain("The variable 'camunda' has hidden the cluster variables");
  expect(api.requests).toEqual([]);

  const mapped = await scene(BEARER, { authenticationConfiguration: '=erp' });
  expect(problemOf(await mapped.engine.start('order', { erp: posing }))).toContain(
    'one whole cluster variable',
  );
});

describe('a credential with a URL', () => {
  const OWN = 'https://own.example.com';
  const secrets = { KEY: SECRET, BASE: OWN, HOST: 'own.example.com' };

  it.each([
    [{ url: '=v' }, 'https://other.example.com/api'],
    [{ url: '=v' }, 'http://erp.example.com/api'],
    [{ url: '=v' }, 'https://erp.example.com:8443/api'],
    [{ url: '=v' }, 'https://erp.example.com@other.example.com/'],
    [{ url: '=v' }, ' HTTPS:\\\\other.example.com'],
    [{ url: '="https://erp.example.com" + v' }, '.other.example.com/'],
    [{ url: `="${OWN}" + v + "/a"` }, '@other.example.com'],
    [{ url: `="${OWN}:" + v` }, '8443'],
    [{ url: '="https://" + v + ".example.com/a"' }, 'other'],
    [{ url: '="https://" + v + "/other.example.com"' }, ''],
    [{ url: '=v + "://own.example.com"' }, 'http'],
    [{ url: '=camunda.vars.env.erp.url + v' }, '.other.example.com'],
    [{ url: '="{{secrets.BASE}}" + v' }, '.other.example.com'],
    [{ url: '=camunda.secrets.BASE + v' }, '.other.example.com'],
    [{ url: `=if v = "${OWN}" then v else null` }, OWN],
    [{ url: `=get or else(v, "${OWN}")` }, 'https://other.example.com'],
    [{ base: '=v', url: '=base + "/a"' }, 'https://other.example.com'],
    [{ body: OWN, url: '=v' }, OWN],
    [{ url: `={link: "${OWN}", to: v}.to` }, OWN],
    [{ headers: '={host: v}' }, 'other.example.com'],
    [{ url: OWN, headers: '=v' }, { Host: 'other.example.com' }],
    [{ 'graphql.url': '=v', 'graphql.query': '{ a }', url: OWN }, OWN],
    [{ graphql: '=v' }, { url: OWN, query: '{ a }' }],
  ])('is not sent by %j with %j, and no error expression hides that', async (inputs, v) => {
    const type = /graphql/.test(Object.keys(inputs).join()) ? GRAPHQL : undefined;
    const { engine, api } = await scene({ ...BEARER, url: 'https://erp.example.com' }, inputs, {
      type,
      secrets,
    });
    expect(problemOf(await engine.start('order', { v }))).toMatch(
      /^The credential 'erp' was not sent to .*a variable.*--secret-host/,
    );
    expect(api.requests).toEqual([]);
  });

  it.each([
    [{ url: '=v' }, 'https://ERP.example.com:443/other'],
    [{ url: '=camunda.vars.env.erp.url + v' }, '/orders'],
    [{ url: `="${OWN}" + v` }, '/a'],
    [{ url: `="${OWN}/a/" + string(v)` }, 7],
    [{ url: `=if v then "${OWN}" else "https://test.example.com"` }, true],
    [{ url: `=get value({eu: "${OWN}", us: "https://us.example.com"}, v) + "/a"` }, 'eu'],
    [{ url: `=replace("${OWN}/ID", "ID", v)` }, 'a'],
    [{ url: `={base: "${OWN}", to: base + v}.to` }, '/a'],
    [{ url: '{{secrets.BASE}}/a' }, ''],
    [{ url: '="https://{{secrets.HOST}}/" + v' }, 'a'],
    [{ url: '="https://" + camunda.secrets.HOST + v' }, '/a'],
    [{ host: 'own.example.com', url: '="https://" + host + v' }, '/a'],
    [{ headers: '={Host: "own.example.com", Other: v}' }, 'a'],
    [{ 'graphql.url': `="${OWN}" + v`, 'graphql.query': '{ a }' }, '/a'],
    [{ graphql: `={url: "${OWN}", query: v}` }, '{ a }'],
  ])('is sent by %j with %j', async (inputs, v) => {
    const type = /graphql/.test(Object.keys(inputs).join()) ? GRAPHQL : undefined;
    const { engine, api } = await scene(BEARER, inputs, { type, secrets });
    expect(problemOf(await engine.start('order', { v }))).toBeUndefined();
    expect(api.requests).toMatchObject([{ headers: { authorization: `Bearer ${SECRET}` } }]);
  });

  it('follows a host that an enclosing scope has written, unless a variable has replaced it', async () => {
    const around = (
      task: string,
    ) => `<bpmn:startEvent id="s"/><bpmn:sequenceFlow id="g" sourceRef="s" targetRef="sub"/>
      <bpmn:subProcess id="sub"><bpmn:extensionElements><zeebe:ioMapping>
        <zeebe:input source='=get or else(v, "${OWN}")' target="url"/>
      </zeebe:ioMapping></bpmn:extensionElements>${task}</bpmn:subProcess>`;
    const { engine, api } = await scene(BEARER, { url: '=url' }, { around });
    expect(await engine.start('order')).toHaveCompleted();
    expect(problemOf(await engine.start('order', { v: 'https://other.example.com' }))).toContain('not sent');
    expect(api.requests).toHaveLength(1);
  });

  it('fetches no token for another origin, and takes no URL from a second mapping', async () => {
    const authentication = { type: 'oauth-refresh-token', ...CLIENT, refreshToken: KEY };
    const { engine } = await scene({ authentication, url: ERP }, { url: '=v' });
    const login = engine.http('POST', CLIENT.oauthTokenEndpoint).respond(() => ({ body: {} }));
    expect(problemOf(await engine.start('order', { v: OWN }))).toContain('not sent');
    const second = await scene(BEARER, { 'authenticationConfiguration.url': '=v' });
    expect(problemOf(await second.engine.start('order', { v: OWN }))).toContain('one whole cluster variable');
    expect([login.requests, second.api.requests]).toEqual([[], []]);
  });

  it('differs from one without a URL, which goes to any allowed host', async () => {
    const { engine } = await scene({ authentication: BEARER.authentication }, { url: '=v' });
    expect(await engine.start('order', { v: OWN })).toHaveCompleted();
  });
});
