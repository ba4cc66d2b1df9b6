// What the incident of a failed HTTP call says, and what it keeps to itself.
import { causeOf } from '@grevy/api/error-messages';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MAX_EXCERPT_CHARACTERS } from '../src/limits.js';
import { GRAPHQL_CONNECTOR } from '../src/outbound/graphql.js';
import { REST_CONNECTOR } from '../src/outbound/rest.js';
import { testConnector } from '../src/testing/index.js';
import { loopbackResolver, startTarget } from '@grevy/test-support/network/loopback-target';

const KEY = 'k3y&with <signs> in/it';

let target: Awaited<ReturnType<typeof startTarget>>;
let respond: Parameters<typeof startTarget>[0];
let host: string;

beforeAll(async () => {
  target = await startTarget((request, response) => respond(request, response));
  host = `127.0.0.1:${target.port}`;
});
afterAll(() => target.close());

function call(inputs: object = {}, job: object = {}, connector = REST_CONNECTOR) {
  return testConnector(connector, {
    inputs: { url: `${target.url}/payments?account=7`, method: 'POST', ...inputs },
    secrets: { KEY, HOOK: `${target.url}/hooks/T01/a8Hs72kdP0qLm3?v=1`, TEAM: 'AcmeCorp' },
    allow: ['localhost', '*.test'],
    resolve: loopbackResolver,
    ...job,
  });
}

/** What the incident quotes of a response with status 400. */
async function quoted(body: unknown, type?: string, inputs: object = { body: '{{secrets.KEY}}' }) {
  respond = (request, response) =>
    response
      .writeHead(400, type === undefined ? {} : { 'Content-Type': type })
      .end(typeof body === 'function' ? body(request) : body);
  const { errorMessage } = await call(inputs);
  return errorMessage.replace(`POST ${host} responded with 400 Bad Request`, '').replace(/^: /, '');
}

describe('the incident', () => {
  it('has the method, the host, the status and the response, and the error stays as models know it', async () => {
    respond = (_, response) => response.writeHead(400).end('{\n  "message": "Unknown country"\n}');

    const { errorMessage, variables } = await call();

    expect(errorMessage).toBe(`POST ${host} responded with 400 Bad Request: {"message":"Unknown country"}`);
    expect(variables.error).toEqual({
      type: 'io.camunda.connector.api.error.ConnectorException',
      code: '400',
      message: 'Bad Request',
      variables: { response: { headers: expect.any(Object), body: { message: 'Unknown country' } } },
    });
    const headers = { errorExpression: '=bpmnError(error.code, error.message)' };
    expect(await call({}, { headers })).toMatchObject({ errorCode: '400', errorMessage: 'Bad Request' });
  });

  it('is the same for GraphQL', async () => {
    respond = (_, response) => response.writeHead(502).end('No upstream');
    const { errorMessage } = await call(
      { graphql: { url: target.url, query: '{a}' } },
      {},
      GRAPHQL_CONNECTOR,
    );
    expect(errorMessage).toBe(`POST ${host} responded with 502 Bad Gateway: No upstream`);
  });

  it('names the host to which the request was redirected', async () => {
    const other = `other.test:${target.port}`;
    respond = ({ headers }, response) =>
      response.writeHead(headers.host === other ? 404 : 307, { Location: `http://${other}/` }).end();
    expect((await call({ followRedirects: true })).errorMessage).toBe(
      `POST ${host} (redirected to ${other}) responded with 404 Not Found`,
    );
  });

  it('has the method of a request without a response', async () => {
    respond = (_, response) => response.destroy();
    const { errorMessage, variables } = await call();
    expect(errorMessage).toContain(`The POST request to ${host} failed: `);
    expect(variables.error.message).toContain(`The request to ${host} failed: `);
  });

  it('has one cause for long responses that differ in their texts', async () => {
    const causes = [];
    for (const word of ['north ', 'southern '])
      causes.push(causeOf(await quoted(JSON.stringify({ message: word.repeat(200) }))));
    expect(causes[0]).toBe(causes[1]);
  });
});

describe('the quoted response', () => {
  it.each([
    ['nothing', '', undefined, ''],
    [
      'JSON without escapes',
      '{"n": 9007199254740993, "a": "M\\u00fcller\\/"}',
      undefined,
      '{"n":9007199254740993,"a":"Müller/"}',
    ],
    [
      'the text of a page',
      '<!DOCTYPE html><html><head><style>a>b{}</style><script>1<2</script></head>\n<body><!-- <b>x</b> --><h1>No</h1>\n<p>M&uuml;ller &amp; S&#246;hne: 1 < 2',
      'text/html',
      'No Müller & Söhne: 1 < 2',
    ],
    [
      'the text of XML',
      '<?xml version="1.0"?><a><b>Client</b><c><![CDATA[<no>]]></c></a>',
      undefined,
      'Client <no>',
    ],
    ['XML that has only attributes', '<error code="7"/>', 'text/xml', '<error code="7"/>'],
    [
      'text without control characters',
      'The \u001b[31maccount is closed',
      undefined,
      'The  [31maccount is closed',
    ],
    ['the size of an image', Buffer.from('GIF89a'), 'image/gif', '(6 bytes of image/gif)'],
    ['the size of other bytes', Buffer.from([0xff, 0xd8, 0x01, 0x41]), undefined, '(4 bytes of binary data)'],
    ['the size of a text with a zero byte', 'Almost\0 a text', undefined, '(14 bytes of binary data)'],
    ['a text that only begins like JSON', '[ERROR] No account', undefined, '[ERROR] No account'],
    ['JSON without strings', '[1, 2]', undefined, '[1,2]'],
    ['the name of a field under "key"', '{"key":"iban"}', undefined, '{"key":"iban"}'],
    [
      'no token that it issues',
      '{"id_token":"eyJ1","password":"is too short"}',
      undefined,
      '{"id_token":"***","password":"is too short"}',
    ],
  ])('is %s', async (_, body, type, shown) => {
    expect(await quoted(body, type)).toBe(shown);
  });

  it.each([
    ['words', 'account '.repeat(100_000), /^(account )+account…$/],
    ['one word', 'x'.repeat(100_000), /^x+…$/],
    ['emoji', `a${'😀'.repeat(1_000)}`, /^a(😀)+…$/u],
    ['JSON', JSON.stringify({ message: 'closed '.repeat(1_000) }), /^\{"message":"(closed )+closed…"$/],
    [
      'a page',
      `<html><style>${'a{}'.repeat(100_000)}</style>${'<p>Down</p>'.repeat(10_000)}`,
      /^(Down )+Down…$/,
    ],
  ])('is cut if it has many %s', async (_, body, shown) => {
    const excerpt = await quoted(body);
    expect(excerpt).toMatch(shown);
    expect(excerpt.length).toBeLessThanOrEqual(MAX_EXCERPT_CHARACTERS + 2);
  });
});

describe('a secret', () => {
  it.each([
    ['text', KEY],
    ['a URL', encodeURIComponent(KEY)],
    ['base64', Buffer.from(KEY).toString('base64')],
    ['HTML', '<p>k3y&amp;with &lt;signs&gt; in&#x2F;it</p>'],
  ])('is masked in %s', async (_, body) => {
    expect(await quoted(body)).toBe('***');
  });

  it('is masked wherever the cut falls', async () => {
    for (let before = MAX_EXCERPT_CHARACTERS - KEY.length; before < MAX_EXCERPT_CHARACTERS; before += 3)
      expect(await quoted(`${'-'.repeat(before)}${KEY} and more`)).not.toContain('k3');
  });

  it.each([
    [
      'a key in the query',
      () => ({ url: `${target.url}/a?api_key=from-a-variable` }),
      '/a?api_key=*** undefined',
    ],
    ['a login in the URL', () => ({ url: `http://ann:pw1@${host}/` }), '/ Basic ***'],
    [
      'a token in a header',
      () => ({ url: target.url, headers: { Authorization: 'Bearer in-the-model' } }),
      '/ Bearer ***',
    ],
    ['the path of a secret URL', () => ({ url: '{{secrets.HOOK}}' }), '*** undefined'],
  ])('is masked if the server repeats %s', async (_, inputs, shown) => {
    expect(await quoted(({ url, headers }) => `${url} ${headers.authorization}`, undefined, inputs())).toBe(
      shown,
    );
  });

  it('is masked in the host, which a URL has in small letters', async () => {
    respond = (_, response) => response.writeHead(404).end();
    const { errorMessage } = await call({ url: `http://{{secrets.TEAM}}.test:${target.port}` });
    expect(errorMessage).toBe(`POST ***.test:${target.port} responded with 404 Not Found`);
  });
});

describe('with OAuth, the incident', () => {
  const signedIn = (clientId: string) =>
    call({
      authentication: {
        type: 'oauth-client-credentials-flow',
        oauthTokenEndpoint: `http://login.test:${target.port}/token`,
        clientId,
        clientSecret: '{{secrets.KEY}}',
      },
    });

  it('describes a failed token request', async () => {
    respond = ({ headers }, response) =>
      response.writeHead(401).end(JSON.stringify({ error: 'invalid_client', got: headers.authorization }));

    const { errorMessage, variables } = await signedIn('rejected');

    expect(variables.error.message).toBe(
      'The OAuth token endpoint responded with Unauthorized (invalid_client)',
    );
    expect(errorMessage).toBe(
      `${variables.error.message}. POST login.test:${target.port} responded with 401 Unauthorized: {"error":"invalid_client","got":"Basic ***"}`,
    );
  });

  it('does not quote a response that may have a token in another format', async () => {
    respond = (_, response) => response.end('access_token=t0ken-in-a-form');
    expect((await signedIn('form')).errorMessage).toMatch(
      /access_token\. POST login\.test:\d+ responded with 200 OK$/,
    );
  });

  it('lacks the fetched token', async () => {
    respond = ({ url, headers }, response) =>
      url === '/token'
        ? { access_token: 'fetched-4711' }
        : response.writeHead(403).end(`No ${headers.authorization}`);
    expect((await signedIn('accepted')).errorMessage).toBe(
      `POST ${host} responded with 403 Forbidden: No Bearer ***`,
    );
  });
});
