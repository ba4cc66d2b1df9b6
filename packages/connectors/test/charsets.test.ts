// Text in other charsets than UTF-8, and responses that are no text at all.
import { describe, expect, it } from 'vitest';
import { JobReporter } from '../src/frame/job-report.js';
import { eventOfEmail } from '../src/inbound/email/email-event.js';
import { webhookRequestOf } from '../src/inbound/webhook/webhook-request.js';
import { HttpResponse } from '../src/network/http-message.js';
import { restResponseOf, statusError } from '../src/outbound/rest-response.js';
import { UsedSecrets } from '../src/secrets/used-secrets.js';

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
    const request = webhookRequestOf({ query: '', headers, bytes: Buffer.from('a=5+%80%26') });

    expect((await request.content()).body).toEqual({ a: '5 €&' });
  });
});

describe('a response that is not UTF-8 and declares no charset', () => {
  const responseOf = (status: number) => new HttpResponse(status, '', [], Buffer.from('{"a":"ö"}', 'latin1'));

  async function reportWith(headers: Record<string, string>) {
    const reporter = new JobReporter(headers, 3, 0, new UsedSecrets(undefined, '<default>', () => undefined));
    return reporter.ofSuccess(await restResponseOf(responseOf(200), {}), true);
  }

  it.each([
    [{}, {}],
    [{ resultExpression: '={id: response.id, ok: response != null}' }, { id: null, ok: true }],
    [{ resultExpression: '={status: response.status, reason: reason}' }, { status: 200, reason: 'OK' }],
    [{ resultExpression: '={id: if status = 201 then body.a else 0}' }, { id: 0 }],
    [{ errorExpression: '=if response.status != 200 then bpmnError(response.body.a) else null' }, {}],
  ])('completes a job that does not read it: %j', async (headers, variables) => {
    expect(await reportWith(headers)).toEqual({ kind: 'completed', variables });
  });

  it.each([
    { resultVariable: 'result' },
    { resultExpression: '={a: body.a}' },
    { resultExpression: '={a: response.body}' },
    { resultExpression: '=response' },
    { resultExpression: '={a: string(response)}' },
    { resultExpression: '={a: get value(response, "bo" + "dy")}' },
    { errorExpression: '=if body.a = "x" then bpmnError("x") else null' },
  ])('fails a job that reads it, without a retry: %j', async (headers) => {
    expect(await reportWith(headers)).toMatchObject({
      kind: 'failed',
      retries: 0,
      errorMessage: expect.stringMatching(
        /^The response cannot be read: .* carried out.*documentReturnFormat.encoding/,
      ),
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

it.each([
  ['its declaration', 'application/xml', 'ISO-8859-1', 'latin1'],
  ['its declaration, whatever its type', 'text/plain', 'cp1250', 'latin1'],
  ['its header before its declaration', 'text/xml; charset=utf-8', 'ISO-8859-1', 'utf8'],
  ['UTF-8 if it wrongly declares UTF-16', 'text/xml', 'utf-16', 'utf8'],
  ['UTF-8 if it wrongly declares ASCII', 'text/xml', 'US-ASCII', 'utf8'],
])('reads XML by %s', async (_, type, declared, actual) => {
  const xml = `<?xml version="1.0" encoding="${declared}"?><city>Köln</city>`;
  const bytes = Buffer.from(xml, actual);
  const response = new HttpResponse(200, 'OK', [['content-type', type]], bytes);
  const request = webhookRequestOf({ query: '', headers: { 'content-type': type }, bytes });

  expect([
    response.text(),
    (await restResponseOf(response, {})).body,
    (await request.content()).body,
  ]).toEqual([xml, xml, xml]);
});
