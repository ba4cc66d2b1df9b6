// How a job gets the stored credential that its element has chosen, from its own copy or from a mock of the server.
import { expect, it, vi } from 'vitest';
import { credentialsOfServer } from '../src/credentials/credential-source.js';
import { credentialOfJob } from '../src/credentials/job-credential.js';
import { readCredential } from '../src/credentials/stored-credential.js';
import { UsedSecrets } from '../src/secrets/used-secrets.js';

const ERP = 'https://erp.example';
const bearer = (token: string) => ({ authentication: { type: 'bearer', token }, url: ERP });
const stored = (value, tenantId = null, kind = 'JSON') => ({ tenantId, kind, value: JSON.stringify(value) });

/** @param found the cluster variables with the name `erp` */
function credentialFor(found, options = {}) {
  const {
    scope = 'env',
    type = 'io.camunda:http-json:1',
    variables = {},
    inputs = [],
    hasMasks = false,
  } = options;
  const rest = {
    search: (_path, { filter }) => (filter.name === 'erp' ? found : []),
    send: async () => ({ body: JSON.stringify({ hasMasks }) }),
  };
  const loaded = new Map();
  const secrets = {
    load: async (names, tenantId) => names.forEach((name) => loaded.set(name, `value of ${tenantId}`)),
    valueOf: (name) => loaded.get(name),
  };
  const chosen = { target: 'authenticationConfiguration', source: `=camunda.vars.${scope}.erp` };
  const job = {
    job: { type, tenantId: 'acme' },
    element: { inputs: [chosen, ...inputs] },
    variables,
    headers: {},
  };
  return credentialOfJob(job, credentialsOfServer(rest, secrets), new UsedSecrets({}, 'acme', vi.fn()));
}

const tokenOf = async (...given) => (await credentialFor(...given)).applyTo('authentication', null).token;
const [GLOBAL, OWN] = [stored(bearer('global')), stored(bearer('own'), 'acme')];

it.each([
  ['env', [GLOBAL, OWN], 'own'],
  ['env', [GLOBAL, stored(bearer('foreign'), 'other')], 'global'],
  ['cluster', [GLOBAL, OWN], 'global'],
  ['tenant', [GLOBAL, OWN], 'own'],
  ['env', [stored(bearer('camunda.secrets.ERP'), null, 'SECRET_REFERENCE')], 'value of acme'],
])('reads the variable that camunda.vars.%s shows (%#)', async (scope, found, token) => {
  expect(await tokenOf(found, { scope })).toBe(token);
});

it.each([
  [[GLOBAL], { scope: 'tenant' }, 'has no cluster variable of that name in camunda.vars.tenant'],
  [[stored(bearer('(hidden)'))], { hasMasks: true }, 'It has a masked value'],
  [[stored(bearer('camunda.secrets.ERP'))], {}, 'still has the placeholder camunda.secrets.ERP'],
  [[stored(null)], {}, "a context with the context 'authentication'"],
  [[stored({ url: ERP })], {}, "a context with the context 'authentication'"],
  [[stored({ authentication: { type: 'bearer' } })], {}, "field 'authentication.token'"],
  [[GLOBAL], { variables: { camunda: null } }, 'has hidden the cluster variables'],
])('says why a credential cannot be used (%#)', async (found, options, reason) => {
  await expect(credentialFor(found, options)).rejects.toThrow(reason);
});

it('takes a value for masked only if it has the placeholder and the server has masks', async () => {
  expect(await tokenOf([stored(bearer('(hidden)'))])).toBe('(hidden)');
  expect(await tokenOf([GLOBAL], { hasMasks: true })).toBe('global');
});

it('accepts a secret whose value looks like a placeholder', async () => {
  const variable = { value: JSON.stringify(bearer('camunda.secrets.ERP')), secretOf: () => '{{secrets.A}}' };
  const credential = await readCredential({ name: 'erp' }, variable, new UsedSecrets({}, 'acme', vi.fn()));
  expect(credential).toEqual({ ...bearer('{{secrets.A}}'), secretNames: ['ERP'] });
});

it('prefers the copy that the input mapping has made, unless that is unusable', async () => {
  const withCopy = (copy) => tokenOf([GLOBAL], { variables: { authenticationConfiguration: copy } });
  expect([await withCopy(bearer('copy')), await withCopy({})]).toEqual(['copy', 'global']);
});

it('leaves other job types alone, and elements that have chosen no cluster variable', async () => {
  const inputs = [{ target: ' authenticationConfiguration ', source: '=fromProcess' }];
  expect(await credentialFor([GLOBAL], { type: 'worker' })).toBeUndefined();
  expect(await credentialFor([GLOBAL], { inputs })).toBeUndefined();
});

it.each([
  [null, '=url', ERP],
  [' ', '=a + b', ERP],
  [null, '="https://erp.example/" + id', null],
  ['https://own.example', '=url', 'https://own.example'],
])('replaces the URL %j from %s with %j', async (own, source, url) => {
  const credential = await credentialFor([GLOBAL], { inputs: [{ target: 'url', source }] });
  expect(credential.applyTo('url', own)).toBe(url);
});

it('has no URL if that of the credential is blank', async () => {
  const credential = await credentialFor([stored({ ...bearer('a'), url: ' ' })]);
  expect(credential.applyTo('url', '')).toBeNull();
});

it("replaces the element's own authentication and the URL of a GraphQL request, and keeps the rest", async () => {
  const variables = { id: 1, authentication: {}, graphql: { query: '{ a }', authentication: {} } };
  const credential = await credentialFor([GLOBAL], { type: 'io.camunda:connector-graphql:1', variables });
  const graphql = { query: '{ a }', authentication: null };
  expect(credential.variables).toEqual({ id: 1, authentication: null, graphql });
  expect(credential.applyTo('graphql', graphql)).toEqual({ ...graphql, url: ERP });
  expect([credential.applyTo('graphql', null), credential.applyTo('body', {})]).toEqual([null, {}]);
  expect((await credentialFor([GLOBAL])).variables).toEqual({ authentication: null });
});
