// Truncated, oversized and garbled uploads, JSON and credentials get a clear response, and the next request is served.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { garbled, garbledHeaders } from '@grevy/test-support/network/garbled-bytes';
import { FORM_END, FORM_TYPE, formPart, malformedForms } from '@grevy/test-support/network/malformed-forms';
import { pathOf } from '@grevy/test-support/rest/document-calls';
import { apiForTest, basic, Browser, startConfiguredApi } from '@grevy/test-support/server/configured-api';
import type { EmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { CLIENT, startIssuer } from './sign-in/mock-issuer.js';

const INITIAL = 'CAMUNDA_SECURITY_INITIALIZATION';
const WITH_PASSWORD = {
  [`${INITIAL}_USERS_0_USERNAME`]: 'demo',
  [`${INITIAL}_USERS_0_PASSWORD`]: 'demo',
  [`${INITIAL}_DEFAULTROLES_ADMIN_USERS_0`]: 'demo',
};
const MODEL = modelToXml('process order\n start: startEvent');
const FILE = formPart('name="file"; filename="a.txt"', 'text');

let api: EmbeddedApi;
beforeAll(
  async () => void (api = await startConfiguredApi({ ...WITH_PASSWORD, CAMUNDA_MCP_ENABLED: 'true' })),
);
afterAll(() => api.stop());

async function post(
  path: string,
  body: Buffer | string,
  type: string,
  credentials: object = basic('demo', 'demo'),
) {
  const headers = { ...credentials, 'content-type': type, accept: 'application/json, text/event-stream' };
  const response = await fetch(`http://${api.restAddress}${path}`, { method: 'POST', headers, body });
  return { status: response.status, text: await response.text() };
}

async function expectNoFailure(responding: ReturnType<typeof post>): Promise<void> {
  const { status, text } = await responding;
  expect(status, text).toBeLessThan(500);
  if (status >= 400) expect(text).toMatch(/"(detail|message)":"\w/);
}

describe.each([
  ['/v2/deployments', formPart('name="resources"; filename="order.bpmn"', MODEL), 200],
  ['/v2/documents', FILE + formPart('name=metadata', '{"customProperties":{"a":1}}'), 201],
  ['/v2/documents/batch', formPart(`name=files; filename*=UTF-8''M%C3%A4rz`, 'text'), 201],
])('an upload to %s', (path, part, success) => {
  it.each(malformedForms(part))('with %s is rejected, after the credentials', async (_, body, type) => {
    expect((await post(path, body, type)).status).toBe(400);
    expect((await post(path, body, type, {})).status).toBe(401);
  });

  it('may be garbled', async () => {
    const valid = part + FORM_END;
    for (const body of await garbled(valid)) await expectNoFailure(post(path, body, FORM_TYPE));
    for (const type of await garbledHeaders(FORM_TYPE)) await expectNoFailure(post(path, valid, type));
    await expectNoFailure(post(path, `${valid}--b\r\n--b\r\n`, FORM_TYPE));

    expect((await post(path, valid, FORM_TYPE)).status).toBe(success);
  });
});

it.each([
  ['/v2/messages/publication', '{"name":"paid","correlationKey":"7","variables":{"a":[1.5,{"b":"ö"}]}}'],
  ['/v2/variables/search', '{"filter":{"name":{"$like":"a*"},"value":"[1]"},"page":{"limit":5}}'],
  ['/mcp/cluster', '{"jsonrpc":"2.0","id":1,"method":"ping","params":{"a":[1]}}'],
])('the JSON for %s may be garbled', async (path, valid) => {
  const nested = valid.replace(/\[.*\]/, '['.repeat(50_000) + ']'.repeat(50_000));
  for (const body of [...(await garbled(valid)), nested])
    await expectNoFailure(post(path, body, 'application/json'));

  expect((await post(path, valid.padEnd(5_000_000), 'application/json')).status).toBe(413);
  expect((await post(path, valid, 'application/json')).status).toBe(200);
});

describe('garbled credentials open nothing:', () => {
  /** Base64 has several spellings of its last bytes, and decoders skip foreign characters. */
  const forgeriesOf = async (valid: string) => {
    const digits = (text: string) => text.replace(/[^a-z\d]/gi, '');
    return (await garbledHeaders(valid)).filter((text) => !digits(text).includes(digits(valid).slice(0, -1)));
  };

  async function expectOnlyOwnCookies(browser: Browser): Promise<void> {
    expect(browser.cookies.size).toBeGreaterThan(0);
    for (const [name, valid] of browser.cookies) {
      for (const value of await forgeriesOf(valid)) {
        const forger = new Browser(browser.api);
        forger.cookies.set(name, value);
        expect(await forger.me()).toBe(401);
      }
    }
    expect(await browser.me()).toHaveProperty('username');
  }

  it('a token, and the cookie that holds one', async () => {
    const issuer = await startIssuer();
    const server = await apiForTest({
      [`${INITIAL}_DEFAULTROLES_ADMIN_USERS_0`]: 'mia',
      CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'OIDC',
      CAMUNDA_SECURITY_AUTHENTICATION_OIDC_ISSUERURI: issuer.url,
      CAMUNDA_SECURITY_AUTHENTICATION_OIDC_AUDIENCES: 'zeebe-api',
      CAMUNDA_SECURITY_AUTHENTICATION_OIDC_CLIENTID: CLIENT.id,
      CAMUNDA_SECURITY_AUTHENTICATION_OIDC_CLIENTSECRET: CLIENT.secret,
    });
    const browser = new Browser(server);
    const statusWith = async (token: string) =>
      (await browser.fetch('/v2/authentication/me', { headers: { authorization: `Bearer ${token}` } }))
        .status;
    const valid = await issuer.sign({});

    for (const token of await forgeriesOf(valid)) expect(await statusWith(token)).toBe(401);
    expect(await statusWith(valid)).toBe(200);
    await browser.signIn();
    await expectOnlyOwnCookies(browser);
  });

  it('a password, and the cookie of its session', async () => {
    const browser = new Browser(await apiForTest(WITH_PASSWORD));
    const stranger = browser.copy();
    await browser.logIn('demo', 'demo');

    for (const encoded of await garbledHeaders(btoa('demo:wrong'))) {
      const { status } = await stranger.fetch('/v2/topology', {
        headers: { authorization: `Basic ${encoded}` },
      });
      expect([401, 429]).toContain(status);
    }
    for (const body of await garbled('username=demo&password=wrong'))
      expect([400, 401, 413, 429]).toContain(
        (await stranger.fetch('/login', { method: 'POST', body })).status,
      );
    await expectOnlyOwnCookies(browser);
  });

  it('a link to a document', async () => {
    const document = JSON.parse((await post('/v2/documents', FILE + FORM_END, FORM_TYPE)).text);
    const { url } = JSON.parse(
      (await post(`/v2${pathOf(document, '/links')}`, '{}', 'application/json')).text,
    );
    const [address, query] = url.split('?');

    for (const forged of await forgeriesOf(query))
      expect([400, 403, 404, 431]).toContain((await fetch(`${address}?${forged}`)).status);
    expect(await (await fetch(url)).text()).toBe('text');
  });
});
