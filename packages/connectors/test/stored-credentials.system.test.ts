// Stored credentials on a protected server, and what the role `support` may change in the inputs of a call (spec 34 §3.5, ADR 157).
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { processXml, taskExtensions } from '@grevy/test-support/connectors/connector-models';
import { catchEvent, message } from '@grevy/test-support/connectors/inbound-models';
import { loopbackResolver, startTarget } from '@grevy/test-support/network/loopback-target';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { basic, startConfiguredApi } from '@grevy/test-support/server/configured-api';
import { startConnectors } from '../src/index.js';

const INITIAL = 'CAMUNDA_SECURITY_INITIALIZATION';
const SECRETS = {
  KEY: 'the-first-s3cret',
  NEXT: 'the-second-s3cret',
  BOUND: 'the-third-s3cret',
  LOCAL: 'the-fourth-s3cret',
};
const directory = mkdtempSync(join(tmpdir(), 'grevy-secrets-'));
const lines: string[] = [];

let api;
let connectors;
let erp;
let other;
let unlisted;

const call = (user: string, method: string, path: string, body?: object) =>
  send(api, method, path, { headers: basic(user, user), body });
const eventually = <T>(check: () => T) => vi.waitFor(check, { timeout: 20_000, interval: 20 });
const bearer = (secret: string, url: string) => ({
  authentication: { type: 'bearer', token: `camunda.secrets.${secret}` },
  url,
});
const requestsTo = (path: string) => erp.requests.filter(({ url }) => url === path);

async function createCredential(name: string, value: object, scope = 'global') {
  const created = await call('ann', 'POST', `/cluster-variables/${scope}`, {
    name,
    value,
    kind: 'SECRET_REFERENCE',
  });
  expect(created.status).toBe(200);
}

async function start(id: string, xml: string, variables = {}): Promise<string> {
  await deployed(api, xml, `${id}.bpmn`, basic('ann', 'ann'));
  return (await call('ann', 'POST', '/process-instances', { processDefinitionId: id, variables })).body
    .processInstanceKey;
}

function startTask(id: string, inputs: Record<string, string>, variables = {}) {
  const elements = `<bpmn:startEvent id="start"/><bpmn:sequenceFlow id="f" sourceRef="start" targetRef="call"/>
    <bpmn:serviceTask id="call">${taskExtensions({ type: 'io.camunda:http-json:1', inputs })}</bpmn:serviceTask>`;
  return start(id, processXml(id, elements), variables);
}

async function failedTask(id: string, inputs: Record<string, string>, variables = {}) {
  const processInstanceKey = await startTask(id, inputs, variables);
  return eventually(async () => {
    const { items } = (await call('ann', 'POST', '/incidents/search', { filter: { processInstanceKey } }))
      .body;
    expect(items).toHaveLength(1);
    return items[0];
  });
}

async function retry({ jobKey, incidentKey }) {
  await call('sam', 'PATCH', `/jobs/${jobKey}`, { changeset: { retries: 1 } });
  expect((await call('sam', 'POST', `/incidents/${incidentKey}/resolution`, {})).status).toBe(204);
}

const completionOf = (key: string) =>
  eventually(async () =>
    expect((await call('ann', 'GET', `/process-instances/${key}`)).body.state).toBe('COMPLETED'),
  );

beforeAll(async () => {
  for (const [name, value] of Object.entries(SECRETS)) writeFileSync(join(directory, name), value);
  const users = ['ann', 'robot', 'sam'].flatMap((name, index) => [
    [`${INITIAL}_USERS_${index}_USERNAME`, name],
    [`${INITIAL}_USERS_${index}_PASSWORD`, name],
  ]);
  api = await startConfiguredApi({
    ...Object.fromEntries(users),
    CAMUNDA_SECRETS_STORES_FILE_DEFAULT_PATH: directory,
    CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED: 'true',
    GREVY_REST_MASKEDVARIABLES: 'password',
    [`${INITIAL}_DEFAULTROLES_ADMIN_USERS_0`]: 'ann',
    [`${INITIAL}_DEFAULTROLES_CONNECTORS_USERS_0`]: 'robot',
    GREVY_SECURITY_READYROLES_0_ROLE: 'support',
    GREVY_SECURITY_READYROLES_0_USERS: 'sam',
  });
  erp = await startTarget(({ url, headers }, response) => {
    if (url.startsWith('/away')) return response.writeHead(302, { Location: other.url + url }).end();
    return url.includes('wrong') ? response.writeHead(404).end(`No ${headers.authorization}`) : headers;
  });
  other = await startTarget(() => ({}));
  unlisted = await startTarget(() => ({}));
  const note = (line: string) => lines.push(line);
  const basicAuth = { username: 'robot', password: 'robot' };
  connectors = await startConnectors({
    client: { address: api.gatewayAddress, restAddress: api.restAddress, environment: {}, basicAuth },
    allow: [erp, other].map(({ port }) => `127.0.0.1:${port}`),
    environment: { SECRET_OWN: 'a-connector-s3cret' },
    secretHosts: { BOUND: ['elsewhere.test'], LOCAL: ['127.0.0.1'] },
    resolve: loopbackResolver,
    webhookPort: 0,
    discoveryIntervalMs: 20,
    log: { debug: note, info: note, warn: note, error: note },
  });
});
afterAll(async () => {
  await connectors.stop(0);
  await Promise.all([api.stop(), erp.close(), other.close(), unlisted.close()]);
  rmSync(directory, { recursive: true });
  expect(lines.join('\n')).not.toContain('s3cret');
});

describe('a task', () => {
  it('finds a credential that was created after its incident', async () => {
    const incident = await failedTask('late', {
      authenticationConfiguration: '=camunda.vars.env.`late-erp`',
    });
    expect(incident.errorMessage).toContain("The credential 'late-erp' cannot be used");

    await createCredential('late-erp', bearer('KEY', `${erp.url}/late`));
    await retry(incident);

    await completionOf(incident.processInstanceKey);
    expect(requestsTo('/late')).toMatchObject([{ headers: { authorization: `Bearer ${SECRETS.KEY}` } }]);
  });

  it.each([
    ['quoted', () => bearer('KEY', `${erp.url}/wrong`), 'No Bearer ***'],
    [
      'masked',
      () => ({
        authentication: { type: 'basic', username: 'a', password: 'plain-s3cret' },
        url: `${erp.url}/wrong`,
      }),
      'No Basic ***',
    ],
    ['bound', () => bearer('BOUND', erp.url), 'is bound to other hosts'],
    ['unlisted', () => bearer('KEY', unlisted.url), 'Connectors may not call'],
  ])('applies masks and allowed hosts to the credential %s', async (name, credential, expected) => {
    await createCredential(name, credential());
    const { errorMessage } = await failedTask(name, {
      authenticationConfiguration: `=camunda.vars.env.${name}`,
    });
    expect(errorMessage).toContain(expected);
  });
});

it('polls with a credential, waits while it cannot be used, and notices each change', async () => {
  const properties = {
    'inbound.type': 'io.camunda:http-polling:1',
    authenticationConfiguration: '=camunda.vars.env.polled',
    'authentication.type': 'bearer',
    'authentication.token': '{{secrets.GONE}}',
    httpRequestInterval: 'PT0.02S',
    activationCondition: '=body.host != null and body.next = "yes"',
    correlationKeyExpression: '="a"',
  };
  const xml = processXml('poll', catchEvent('wait', properties, 'polled'), message('polled', '=order'));
  const hasProblem = (text: string) =>
    eventually(() => expect(connectors.listeners()[0].problem).toContain(text));
  const change = (value: object) => call('ann', 'PUT', '/cluster-variables/global/polled', { value });
  const url = `${erp.url}/status`;

  const key = await start('poll', xml, { order: 'a' });
  await hasProblem("The credential 'polled' cannot be used");
  await createCredential('polled', bearer('GONE', url));
  await hasProblem('camunda.secrets.GONE');
  await change({ authentication: { type: 'basic', username: 'a', password: 'b' }, url });
  await hasProblem('masked value');
  await change({ authentication: bearer('KEY', url).authentication });
  await hasProblem('It has no URL, and neither has the element.');
  await change(bearer('BOUND', url));
  await eventually(() => expect(lines.join()).toMatch(/Polling .* is bound to other hosts/));
  expect(requestsTo('/status')).toEqual([]);

  for (const secret of ['KEY', 'NEXT']) {
    await change(bearer(secret, url));
    await eventually(() =>
      expect(requestsTo('/status').at(-1).headers.authorization).toBe(`Bearer ${SECRETS[secret]}`),
    );
  }
  // The tenant's variable wins over the global one.
  const authentication = { type: 'apiKey', name: 'Next', value: 'yes' };
  await createCredential('polled', { authentication, url }, 'tenants/%3Cdefault%3E');
  await completionOf(key);
});

describe('the role support', () => {
  const AUTHENTICATED = { 'authentication.type': 'bearer', 'authentication.token': '{{secrets.OWN}}' };
  const setInputs = (user: string, { elementInstanceKey }, variables: object, local = true) =>
    call(user, 'PUT', `/element-instances/${elementInstanceKey}/variables`, { variables, local });
  const correct = ({ incidentKey }, body: object) =>
    call('sam', 'POST', `/grevy/incidents/${incidentKey}/correction`, body);

  it('cannot send the secrets of a task to another host, but corrects its path and its body', async () => {
    const inputs = {
      ...AUTHENTICATED,
      method: 'POST',
      url: '=base + "/wrong"',
      headers: '={A: "b"}',
      body: '={imageUrl: "a"}',
    };
    const incident = await failedTask('edited', inputs, { base: erp.url });
    const edits = `/grevy/element-instances/${incident.elementInstanceKey}/variable-edits`;
    const { authentication } = bearer('KEY', '');
    const oauth = { ...authentication, token: '{{secrets.OWN}}', oauthTokenEndpoint: other.url };

    const responses = [
      await setInputs('sam', incident, { url: other.url }),
      await setInputs('sam', incident, { url: `${erp.url}@127.0.0.1:${other.port}` }, false),
      await setInputs('sam', incident, { headers: { Host: 'other.test' } }),
      await setInputs('sam', incident, { authentication: oauth }),
      await setInputs('sam', incident, { authentication: null }),
      await setInputs('sam', incident, { camunda: {} }, false),
      await correct(incident, { edits: [{ path: 'url', value: other.url }] }),
      await correct(incident, { variables: { base: other.url } }),
      await call('sam', 'POST', edits, { edits: [{ path: 'url', value: other.url }] }),
      await call('sam', 'POST', `${edits}/dry-run`, { edits: [{ path: 'url', value: other.url }] }),
    ];
    expect(responses.map(({ status, body }) => `${status} ${body?.detail}`)).toEqual(
      responses.map(() => expect.stringMatching(/^403 .*The role 'support' may not/)),
    );

    const corrected = { url: `${erp.url}/right`, body: { imageUrl: 'b' }, headers: { A: 'c' } };
    expect((await setInputs('sam', incident, corrected)).status).toBe(204);
    await retry(incident);
    await completionOf(incident.processInstanceKey);
    expect(String(requestsTo('/right')[0].body)).toBe('{"imageUrl":"b"}');
    expect(other.requests).toEqual([]);
  });

  it.each([['wrong'], [undefined]])('corrects the ID %s, from which the model makes the URL', async (id) => {
    const incident = await failedTask(
      'by-id',
      { ...AUTHENTICATED, url: `="${erp.url}/orders/" + id` },
      { id },
    );
    expect((await correct(incident, { variables: { id: '7' } })).status).toBeLessThan(300);
    await retry(incident);
    await completionOf(incident.processInstanceKey);
  });

  it("cannot change a task's credential, or give it a URL", async () => {
    await createCredential('fixed', bearer('KEY', `${erp.url}/wrong`));
    const incident = await failedTask('fixed', {
      authenticationConfiguration: '=camunda.vars.env.fixed',
      url: '',
    });
    for (const variables of [{ url: other.url }, { authenticationConfiguration: bearer('KEY', other.url) }])
      expect((await setInputs('sam', incident, variables)).status).toBe(403);
  });

  it('changes the host of a call without secrets, and an operator changes any', async () => {
    const url = `${erp.url}/wrong`;
    const moved = { url: other.url };
    expect((await setInputs('sam', await failedTask('open', { url }), moved)).status).toBe(204);
    expect((await setInputs('ann', await failedTask('moved', { ...AUTHENTICATED, url }), moved)).status).toBe(
      204,
    );
  });
});

describe('another origin than that of the credential', () => {
  const chosen = (name: string) => ({ authenticationConfiguration: `=camunda.vars.env.${name}` });
  const received = (path: string) => other.requests.filter(({ url }) => url.startsWith(path));

  it('gets it from a variable only if one of its own secrets is bound to that host', async () => {
    await createCredential('free', bearer('KEY', erp.url));
    await createCredential('local', bearer('LOCAL', erp.url));
    const [inputs, variables] = [{ url: '=to', body: '=camunda.secrets.LOCAL' }, { to: `${other.url}/to` }];

    const { errorMessage } = await failedTask('free', { ...chosen('free'), ...inputs }, variables);
    expect(errorMessage).toContain(`The credential 'free' was not sent to ${other.url}, because a variable`);
    await completionOf(await startTask('local', { ...chosen('local'), ...inputs }, variables));

    expect(received('/to')).toMatchObject([{ headers: { authorization: `Bearer ${SECRETS.LOCAL}` } }]);
  });

  it('does not get it through a redirect', async () => {
    const authentication = { type: 'apiKey', name: 'key', value: 'camunda.secrets.KEY' };
    const url = `${erp.url}/away`;
    await createCredential('header', { authentication, url });
    await createCredential('query', { authentication: { ...authentication, apiKeyLocation: 'Query' }, url });

    await completionOf(await startTask('header', { ...chosen('header'), followRedirects: '=true' }));
    const { errorMessage } = await failedTask('query', { ...chosen('query'), followRedirects: '=true' });

    expect(errorMessage).toContain('because a redirect');
    expect(received('/away')).toHaveLength(1);
    expect(JSON.stringify(received('/away'))).not.toContain('s3cret');
  });

  it('does not get it after an operator has edited the input', async () => {
    await createCredential('kept', bearer('KEY', `${erp.url}/wrong`));
    const incident = await failedTask('kept', { ...chosen('kept'), url: '' });
    const { elementInstanceKey, processInstanceKey } = incident;
    const variables = { url: `${other.url}/edited` };
    await call('ann', 'PUT', `/element-instances/${elementInstanceKey}/variables`, {
      variables,
      local: true,
    });
    await retry(incident);
    const filter = { processInstanceKey, state: 'ACTIVE' };
    await eventually(async () =>
      expect((await call('ann', 'POST', '/incidents/search', { filter })).body.items).toMatchObject([
        { errorMessage: expect.stringContaining('was not sent') },
      ]),
    );
    expect(received('/edited')).toEqual([]);
  });
});

it('lets the Modeler find the credential of the manual', async () => {
  const guide = readFileSync(new URL('../../../docs/guides/connectors.md', import.meta.url), 'utf8');
  const [, example] = /### Stored credentials.*?```json(.*?)```/s.exec(guide);
  expect((await call('ann', 'POST', '/cluster-variables/global', JSON.parse(example))).status).toBe(200);
  const configurationTemplate = { $eq: 'io.camunda.connectors:rest-authentication:1' };
  const filter = { metadata: { kind: { $eq: 'CREDENTIAL' }, configurationTemplate } };
  await eventually(async () =>
    expect((await call('ann', 'POST', '/cluster-variables/search', { filter })).body.items).toMatchObject([
      { name: 'erp', metadata: { configurationTemplateVersion: 1 } },
    ]),
  );
});
