// Truncated, oversized and garbled webhook calls and e-mails are read or clearly rejected, and the next one is served.
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { type Harness, processXml, startHarness } from '@grevy/test-support/connectors/connector-harness';
import { startEvent, webhook } from '@grevy/test-support/connectors/inbound-models';
import { garbled, garbledHeaders } from '@grevy/test-support/network/garbled-bytes';
import { FORM_END, FORM_TYPE, formPart, malformedForms } from '@grevy/test-support/network/malformed-forms';
import { ConnectorInputError } from '../src/errors.js';
import { eventOfEmail } from '../src/inbound/email/email-event.js';

describe('a webhook', () => {
  const KEY = { authorization: 'Bearer the-key' };
  const BY_KEY = { 'inbound.auth.type': 'APIKEY', 'inbound.auth.apiKey': 'the-key', resultVariable: 'event' };
  const SIGNED = {
    'inbound.shouldValidateHmac': 'enabled',
    'inbound.hmacSecret': 'shared',
    'inbound.hmacHeader': 'signature',
  };
  const IN_BODY = { ...BY_KEY, 'inbound.auth.apiKeyLocator': '=request.body.key' };
  const WEBHOOKS = {
    header: { ...BY_KEY, 'inbound.auth.apiKeyLocator': '=split(request.headers.authorization, " ")[2]' },
    query: { ...BY_KEY, 'inbound.auth.apiKeyLocator': '=request.params.key' },
    challenge: {
      ...BY_KEY,
      'inbound.verificationExpression': '=if request.body.ping != null then {} else null',
    },
    signedFields: { ...BY_KEY, ...SIGNED, 'inbound.hmacScopes': '=["URL", "BODY"]' },
    signedBytes: { ...IN_BODY, ...SIGNED },
    body: IN_BODY,
  };
  const PART = formPart('name="scan"; filename="a.txt"', 'text');

  let harness: Harness;
  beforeAll(async () => {
    harness = await startHarness({ webhookPort: 0, discoveryIntervalMs: 200 });
    for (const [id, properties] of Object.entries(WEBHOOKS))
      await harness.deploy(processXml(id, startEvent('start', webhook(id, properties))));
    for (const id of Object.keys(WEBHOOKS))
      await vi.waitUntil(async () => (await post(id, '', '', {})).status === 401, 20_000);
  });
  afterAll(() => harness.stop());

  async function post(id: string, body: Buffer | string, type: string, credentials: object = KEY) {
    const headers = { ...credentials, 'content-type': type };
    const response = await fetch(`${harness.connectors.webhookUrl()}/inbound/${id}`, {
      method: 'POST',
      headers,
      body,
    });
    return { status: response.status, text: await response.text() };
  }

  it.each(malformedForms(PART))('rejects a form with %s', async (fault, body, type) => {
    expect((await post('header', body, type)).status).toBe(fault.includes('03 parts') ? 413 : 400);
  });

  it.each(['header', 'query', 'challenge', 'signedFields', 'signedBytes'])(
    'tells a stranger only that the credentials are wrong: %s',
    async (id) => {
      expect((await post(id, PART.repeat(103), FORM_TYPE, {})).status).toBe(401);
      expect((await post(id, '{', 'application/json', {})).status).toBe(401);
    },
  );

  it.each([
    ['MAX_JSON_DEPTH', '['.repeat(1_001) + ']'.repeat(1_001)],
    ['MAX_JSON_DIGITS', `["\\"", ${'9'.repeat(10_001)}]`],
  ])('names the limit %s, which does not apply within a string', async (limit, json) => {
    expect(await post('header', json, 'application/json')).toEqual({
      status: 413,
      text: expect.stringContaining(limit),
    });
    expect((await post('header', JSON.stringify(json), 'application/json')).status).toBe(200);
  });

  it('finds a key in the body', async () => {
    expect((await post('body', formPart('name=key', 'the-key') + FORM_END, FORM_TYPE, {})).status).toBe(200);
  });

  it.each([
    [FORM_TYPE, PART + formPart('name=note', 'Grüße') + FORM_END],
    ['application/json; charset=utf-8', '{"id":9007199254740993,"items":[1.5e3,{"name":"\\u00f6"}]}'],
    ['application/x-www-form-urlencoded; charset=iso-8859-1', 'name=M%E4rz&name=%C3%B6&a'],
  ])('takes or rejects garbled %s', async (type, valid) => {
    const requests = [
      ...(await garbled(valid)).map((body) => [body, type]),
      ...(await garbledHeaders(type)).map((other) => [valid, other]),
      ...[1_000, 3_000, 100_000].map((depth) => ['['.repeat(depth) + ']'.repeat(depth), type]),
    ];
    for (const request of requests) {
      const { status, text } = await post('header', ...request);
      expect([200, 400, 413, 422], `${text} ${harness.logLines.at(-1)}`).toContain(status);
    }

    expect((await post('header', valid, type)).status).toBe(200);
  });
});

describe('an e-mail', () => {
  const EMAIL = [
    'From: "Doe, Jo" (home) <jo@home.test>',
    'Subject: =?UTF-8?Q?Gr=C3=BC=C3=9Fe?=',
    'Content-Type: multipart/mixed; boundary=b',
    '\r\n--b',
    'Content-Type: text/html; charset=iso-8859-1',
    'Content-Transfer-Encoding: quoted-printable',
    '\r\n<a href=3D"x">M=E4rz &amp;</a>\r\n--b',
    'Content-Type: text/plain; format=flowed',
    '\r\nText \r\nhere\r\n--b',
    `Content-Disposition: attachment; filename*=UTF-8''M%C3%A4rz.pdf`,
    'Content-Transfer-Encoding: base64',
    '\r\nJVBERg==\r\n--b--',
  ].join('\r\n');
  const read = (source: Buffer | string) =>
    eventOfEmail({ source: Buffer.from(source), receivedAt: new Date(0) });

  it('is read, or rejected for good so that it holds up no other', async () => {
    for (const source of await garbled(EMAIL))
      await read(source).catch((error: unknown) => expect(error).toBeInstanceOf(ConnectorInputError));

    expect(await read(EMAIL)).toMatchObject({
      event: { subject: 'Grüße' },
      attachments: [{ fileName: 'März.pdf' }],
    });
  });

  it('is rejected if its parts are nested without end', async () => {
    const levels = Array.from(
      { length: 5_000 },
      (_, at) => `Content-Type: multipart/mixed; boundary=${at}\n\n--${at}\n`,
    );

    await expect(read(levels.join(''))).rejects.toThrow('The e-mail cannot be read');
  });
});
