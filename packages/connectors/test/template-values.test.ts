// Values that the Modeler's templates for REST and GraphQL write, against a server on loopback.
import { generateKeyPairSync } from 'node:crypto';
import { jwtVerify } from 'jose';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startTarget } from '@grevy/test-support/network/loopback-target';
import { GatewayDocuments } from '../src/gateway/documents.js';
import { GRAPHQL_CONNECTOR } from '../src/outbound/graphql.js';
import { REST_CONNECTOR } from '../src/outbound/rest.js';
import { testConnector } from '../src/testing/index.js';

let target: Awaited<ReturnType<typeof startTarget>>;
let refreshes = 0;

beforeAll(async () => {
  target = await startTarget(({ url, headers, body }, response) => {
    if (url === '/token') {
      // Each refresh token is good for one use.
      if (new URLSearchParams(String(body)).get('refresh_token') === `refresh-token-${refreshes}`)
        return {
          access_token: `access-token-${++refreshes}`,
          refresh_token: `refresh-token-${refreshes}`,
          expires_in: 1,
        };
      response.statusCode = 400;
      return { error: 'invalid_grant' };
    }
    if (url.endsWith('/access_tokens'))
      return { token: 'ghs_installation', expires_at: new Date(Date.now() + 3_600_000) };
    if (url === '/latin') return response.end(Buffer.from('{"a": "größe"}', 'latin1'));
    return { authorization: headers.authorization, installation: '12345678' };
  });
});
afterAll(() => target.close());

const log = { warn: () => undefined };

function call(path: string, inputs: object, secrets = {}, connector = REST_CONNECTOR) {
  const headers = { resultVariable: 'result' };
  return testConnector(connector, { inputs: { url: target.url + path, ...inputs }, headers, secrets, log });
}

it('goes on with the refresh token that the provider has rotated, also in jobs that run together', async () => {
  const refresh = (scopes: string, refreshToken = 'refresh-token-0') => {
    const client = { oauthTokenEndpoint: `${target.url}/token`, clientId: 'shop', clientSecret: 'hush' };
    return call('/', { authentication: { type: 'oauth-refresh-token', ...client, refreshToken, scopes } });
  };

  const reports = [await refresh('mail'), ...(await Promise.all([refresh('mail'), refresh('files')]))];

  expect(reports.map(({ variables }) => variables.result.body.authorization)).toEqual(
    Array(3).fill('Bearer ***'),
  );
  expect(Object.fromEntries(new URLSearchParams(String(target.requests[0].body)))).toEqual({
    grant_type: 'refresh_token',
    refresh_token: 'refresh-token-0',
    client_id: 'shop',
    client_secret: 'hush',
    scope: 'mail',
  });
  expect(target.requests[1].headers.authorization).toBe('Bearer access-token-1');
  expect(refreshes).toBe(3);
  expect((await refresh('mail', 'revoked')).errorMessage).toContain('(invalid_grant)');
});

it('signs in to GitHub as an app, once for several calls', { tags: 'long' }, async () => {
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const secrets = { PEM: privateKey.export({ type: 'pkcs1', format: 'pem' }), INSTALLATION: '12345678' };
  const token = {
    'camunda.function.type': 'createGithubAppInstallationToken',
    params: ['{{secrets.PEM}}', 42, '{{secrets.INSTALLATION}}'],
  };
  const issues = () => call('/api/v3/issues', { authentication: { type: 'bearer', token } }, secrets);
  target.requests.length = 0;

  await issues();
  const { variables } = await issues();

  const [signIn, ...calls] = target.requests;
  expect(`${signIn.method} ${signIn.url}`).toBe('POST /api/v3/app/installations/12345678/access_tokens');
  await jwtVerify(signIn.headers.authorization.slice('Bearer '.length), publicKey, { issuer: '42' });
  expect(calls.map(({ headers }) => headers.authorization)).toEqual(Array(2).fill('Bearer ghs_installation'));
  expect(variables.result.body).toEqual({ authorization: 'Bearer ***', installation: '12345678' });
});

it('takes the bearer token of the older templates for GraphQL', async () => {
  const graphql = {
    url: target.url,
    method: 'get',
    query: '{a}',
    authentication: { token: '{{secrets.T}}' },
  };

  await call('', { authentication: { type: 'bearer' }, graphql }, { T: 'older' }, GRAPHQL_CONNECTOR);

  expect(target.requests.at(-1)).toMatchObject({ method: 'GET', headers: { authorization: 'Bearer older' } });
});

it('returns the body as documentReturnFormat says', async () => {
  const resultWith = async (documentReturnFormat: object) => {
    const report = await call('/latin', { documentReturnFormat });
    return report.errorMessage ?? report.variables.result;
  };
  const graphql = { url: target.url, query: '{a}', documentReturnFormat: { choice: 'TEXT' } };

  expect((await resultWith({ choice: 'TEXT', encoding: 'ISO-8859-1' })).body).toBe('{"a": "größe"}');
  expect((await resultWith({ choice: 'JSON', encoding: 'ISO-8859-1' })).body).toEqual({ a: 'größe' });
  expect(await resultWith({ choice: 'DOCUMENT' })).toMatchObject({
    body: null,
    document: { metadata: { size: 14 } },
  });
  expect(await resultWith({ choice: 'TEXT', encoding: 'none' })).toContain('documentReturnFormat.encoding');
  expect((await call('', { graphql }, {}, GRAPHQL_CONNECTOR)).variables.result.body).toBeTypeOf('string');
});

it.each([
  [{ content: 'a;ö', name: 'List.CSV', contentType: null }, 'a;ö', 'text/csv', 'List.CSV'],
  [{ content: { id: 1 }, name: null }, '{"id":1}', 'application/json', 'document.json'],
  [{ content: '', contentType: 'text/html' }, '', 'text/html', 'document.html'],
])('reads the inline document %j without a store', async (fields, text, contentType, fileName) => {
  const document = await new GatewayDocuments({}, {}).read({ 'camunda.document.type': 'inline', ...fields });

  expect(document).toEqual({ content: Buffer.from(text), contentType, fileName });
});
