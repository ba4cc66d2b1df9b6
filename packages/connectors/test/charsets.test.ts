// Text in windows-1252, which some versions of Node.js decode as ISO-8859-1.
import { describe, expect, it } from 'vitest';
import { eventOfEmail } from '../src/inbound/email/email-event.js';
import { webhookRequestOf } from '../src/inbound/webhook/webhook-request.js';
import { HttpResponse } from '../src/network/http-message.js';
import { restResponseOf, statusError } from '../src/outbound/rest-response.js';

describe.each(['windows-1252', 'CP1252', 'ISO-8859-1'])('the charset %s', (charset) => {
  it('keeps its characters in an e-mail', async () => {
    const source = Buffer.from(
      `Subject: =?${charset}?Q?5_=80?=\r\nContent-Type: text/plain; charset=${charset}\r\n\r\n\x93\xe4\x80\x94`,
      'latin1',
    );

    const { subject, plainTextBody } = (await eventOfEmail({ source, receivedAt: new Date(0) })).event;

    expect([subject, plainTextBody.trim()]).toEqual(['5 €', '“ä€”']);
  });

  it('keeps them in a response', async () => {
    const response = new HttpResponse(
      200,
      'OK',
      [['content-type', `text/plain; charset=${charset}`]],
      Buffer.of(0x80),
    );

    expect(response.text()).toBe('€');
    expect((await restResponseOf(response, { choice: 'TEXT', encoding: charset })).body).toBe('€');
  });

  it('keeps them in a form', async () => {
    const headers = { 'content-type': `application/x-www-form-urlencoded; charset=${charset}` };
    const request = webhookRequestOf({ query: [], headers, bytes: Buffer.from('a=5+%80%26') });

    expect((await request.content()).body).toEqual({ a: '5 €&' });
  });
});

describe('a response that is not UTF-8 and declares no charset', () => {
  const responseOf = (status: number) => new HttpResponse(status, '', [], Buffer.from('{"a":"ö"}', 'latin1'));

  it('fails its job without a retry, which would repeat the request', async () => {
    await expect(restResponseOf(responseOf(200), {})).rejects.toMatchObject({
      retries: 0,
      message: expect.stringContaining('documentReturnFormat.encoding'),
    });
  });

  it('is read with the encoding of the task', async () => {
    expect((await restResponseOf(responseOf(200), { encoding: 'latin1' })).body).toEqual({ a: 'ö' });
  });

  it('keeps the error of its status', () => {
    expect(statusError(responseOf(503))).toMatchObject({
      code: '503',
      variables: { response: { body: null } },
    });
  });
});
