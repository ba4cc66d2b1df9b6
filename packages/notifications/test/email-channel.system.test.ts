// E-mails against a real SMTP server: their content, TLS, and which replies are retried.
import { mkdtempSync, rmSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import tls from 'node:tls';
import { VirtualRuntime } from '@grevy/runtime';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { hasOpenssl, makeCertificate } from '@grevy/test-support/network/certificates';
import { garbled, scriptedServer } from '@grevy/test-support/network/garbled-bytes';
import { startTarget } from '@grevy/test-support/network/loopback-target';
import { MAIL_PASSWORD, MAIL_TOKEN, MailServer } from '@grevy/test-support/servers/mail-server';
import { Gate } from '@grevy/test-support/waiting/until';
import { emailChannel } from '../src/channels/email-channel.js';
import { detailsOf, noticeOf } from './task-details.js';

async function mailServerForTest(options?: object): Promise<MailServer> {
  const server = await MailServer.start(options);
  onTestFinished(() => server.stop());
  return server;
}

async function send(
  { port }: MailServer,
  { details = detailsOf(), signal = new AbortController().signal, ...given } = {},
) {
  const credentials = { username: 'grevy', password: MAIL_PASSWORD };
  const server = { host: '127.0.0.1', port, tls: 'opportunistic', credentials, ...given };
  const channel = emailChannel({ server, from: { name: '', address: 'tasks@example.com' } });
  const outcomes = [];
  for (const message of channel.messagesOf(noticeOf(details), details.recipients))
    outcomes.push(await message.send(signal));
  return outcomes;
}

test('each recipient has a mail of their own, whose ID stays when it is sent again', async () => {
  const server = await mailServerForTest();
  const mailboxes = ['ana', 'ben'].map((name) => ({ name, address: `${name}@example.com` }));

  await send(server, { details: detailsOf({ mailboxes }) });
  await send(server, { details: detailsOf({ mailboxes, caseName: 'renamed' }) });

  const [ana, ben, ...again] = server.mails.map(({ headers }) => headers['message-id']);
  expect(again).toEqual([ana, ben]);
  expect(ana).not.toBe(ben);
  expect(JSON.stringify(server.mails[0])).not.toContain('ben@');
});

test('the probe signs in without sending a mail, and fails while that is not possible', async () => {
  const mailServer = await mailServerForTest();
  const probe = (password: string) => {
    const credentials = { username: 'grevy', password };
    const server = { host: '127.0.0.1', port: mailServer.port, tls: 'opportunistic', credentials };
    const from = { name: '', address: 'tasks@example.com' };
    return emailChannel({ server, from }).probe(new AbortController().signal);
  };

  await probe(MAIL_PASSWORD);
  await expect(probe('wrong')).rejects.toThrow('The mail server');
  expect(mailServer.mails).toEqual([]);
});

test('the greeting has a domain, or the configured name', async () => {
  const names: string[] = [];
  const server = await mailServerForTest({
    disabledCommands: ['STARTTLS'],
    onMailFrom(_address, { hostNameAppearsAs }, done) {
      names.push(hostNameAppearsAs);
      done();
    },
  });

  await send(server);
  await send(server, { ehloName: 'out.example.com' });

  expect(names).toEqual([expect.toBeOneOf([hostname().toLowerCase(), 'example.com']), 'out.example.com']);
});

test('a server that garbles its greeting and hangs up fails the attempt, instead of blocking all mail', async () => {
  const server = await scriptedServer();

  for (const greeting of ['220 mock\r\n mock\r\n', ...(await garbled('220 mock\r\n', 8))]) {
    server.replies = [greeting];
    await expect(send(server)).rejects.toThrow('has failed');
  }
});

test('a reply does not repeat a masked address', async () => {
  const server = await mailServerForTest();
  server.replies.set('ana@example.com', [550, 'No such user <Ana@example.com>']);
  const details = detailsOf();

  const [{ reason }] = await send(server, {
    details: { ...details, recipients: { ...details.recipients, areMasked: true } },
  });

  expect(reason).toContain('No such user <(hidden)>');
});

test('names stay text, and become neither a header nor a recipient', async () => {
  const server = await mailServerForTest();
  const mailboxes = [{ name: 'Ana" <eve@example.org>,\r\nCc: eve@example.org', address: 'ana@example.com' }];

  await send(server, {
    details: detailsOf({ caseName: '東京 <b>\r\nBcc: eve@example.org\r\n.\r\n', mailboxes }),
  });

  const [{ recipients, headers, body }] = server.mails;
  expect(recipients).toEqual(['ana@example.com']);
  expect(headers['subject']).toBe('New task: Approve – 東京 <b> Bcc: eve@example.org .');
  expect(headers['content-type']).toBe('text/plain; charset=utf-8');
  expect([headers['cc'], headers['bcc']]).toEqual([undefined, undefined]);
  expect(body).toContain('\nCase: 東京 <b> Bcc: eve@example.org .\n');
});

test.each([
  [550, 'No such user', 'rejected'],
  [550, 'User unknown in relay recipient table', 'rejected'],
  [450, 'Greylisted', 'deferred'],
  [554, '5.7.1 Relay access denied', 'failed'],
  [550, '5.1.1 <sender@example.com> is gone', 'rejected'],
  [550, '5.1.1 Sender address rejected: User unknown', 'failed'],
  [550, 'Hourly limit reached', 'failed'],
])('the reply %i %s to a recipient means %s', async (code, text, kind) => {
  const server = await mailServerForTest();
  server.replies.set('ana@example.com', [code, text]);

  expect(await send(server)).toEqual([{ kind, reason: expect.stringContaining(text) }]);
});

const replying = (stage: string, responseCode: number, text: string) =>
  mailServerForTest({
    disabledCommands: ['STARTTLS'],
    [stage]: (subject, _session, done) => {
      subject.resume?.();
      done(Object.assign(new Error(text), { responseCode }));
    },
  });

describe.each(['onRcptTo', 'onData'])('%s', (stage) => {
  test.each([
    [550, '5.4.5 Quota'],
    [554, '5.2.252 Denied'],
    [530, 'Sign in first'],
  ])('the reply %i %s fails the channel', async (code, text) => {
    await expect(send(await replying(stage, code, text))).rejects.toThrow(text);
  });
});

test.each([
  [552, '5.3.4 Too much', 'rejected'],
  [554, '5.2.2 Mailbox full', 'failed'],
  [451, 'Local error', 'failed'],
])('the reply %i %s to the content means %s', async (code, text, kind) => {
  expect(await send(await replying('onData', code, text))).toMatchObject([{ kind }]);
});

test('a wrong password fails the channel, and the error does not repeat it', async () => {
  const server = await mailServerForTest();

  const sending = send(server, { credentials: { username: 'grevy', password: 'hunter2' } });

  await expect(sending).rejects.toThrow(/has failed: .*535 \*\*\* is wrong$/);
});

test('a server that is down, shuts down or rejects the sender fails the channel', async () => {
  const server = await mailServerForTest();
  server.replies.set('ana@example.com', [421, 'Shutting down']);
  await expect(send(server)).rejects.toThrow('421');
  await server.stop();
  await expect(send(server)).rejects.toThrow('ECONNREFUSED');

  const picky = await mailServerForTest({
    onMailFrom: (_from, _session, done) => done(new Error('Unknown sender')),
  });
  await expect(send(picky)).rejects.toThrow('Unknown sender');
});

test('an abort ends a mail to a server that does not respond', async () => {
  const received = new Gate();
  const server = await mailServerForTest({ onRcptTo: () => received.open() });
  const abort = new AbortController();
  const sending = send(server, { signal: abort.signal });
  await received.opened;

  abort.abort();

  await expect(sending).rejects.toThrow('has failed');
});

test('where TLS is required, a server without STARTTLS never gets the password', async () => {
  const server = await mailServerForTest();

  await expect(send(server, { tls: 'required' })).rejects.toThrow('STARTTLS');
  expect(server.passwords).toEqual([]);
});

describe.skipIf(!hasOpenssl)('with a certificate', () => {
  test.each(['required', 'implicit'])('TLS that is %s needs a trusted one', async (mode) => {
    const directory = mkdtempSync(join(tmpdir(), 'grevy-smtp-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const certificate = makeCertificate(join(directory, 'mail'), { host: 'IP:127.0.0.1' });
    const server = await mailServerForTest({ ...certificate, secure: mode === 'implicit' });
    await expect(send(server, { tls: mode })).rejects.toThrow('self-signed');
    expect(server.passwords).toEqual([]);

    // The variable NODE_EXTRA_CA_CERTS counts only when a process starts.
    const { connect } = tls;
    const trusting = vi
      .spyOn(tls, 'connect')
      .mockImplementation((options, ...rest) => connect({ ...options, ca: certificate.cert }, ...rest));
    onTestFinished(() => trusting.mockRestore());
    await send(server, { tls: mode });

    expect(server.mails).toMatchObject([{ isSecure: true, user: 'grevy' }]);
  });

  test('opportunistic TLS takes any', async () => {
    const server = await mailServerForTest({});

    await send(server);

    expect(server.mails).toMatchObject([{ isSecure: true }]);
  });
});

test('an access token is kept until it expires or is rejected, and the newest refresh token is used', async () => {
  const { port, mails } = await mailServerForTest();
  const responses = [
    { access_token: 'revoked', expires_in: 3600, refresh_token: 'second' },
    { access_token: MAIL_TOKEN, expires_in: 3600 },
    { error: 'invalid_grant', error_description: 'second has expired' },
    { access_token: MAIL_TOKEN },
  ];
  const provider = await startTarget(() => responses.shift());
  onTestFinished(() => provider.close());
  const runtime = new VirtualRuntime({ startMs: 0 });
  const oauth = { username: 'tasks', tokenUrl: provider.url, clientId: 'id', refreshToken: 'first' };
  const server = { host: '127.0.0.1', port, tls: 'opportunistic', oauth };
  const channel = emailChannel({ server, from: { name: '', address: 'tasks@example.com' } }, runtime);
  const attempt = () =>
    channel.messagesOf(noticeOf(), detailsOf().recipients)[0].send(new AbortController().signal);

  await expect(attempt()).rejects.toThrow('535 *** is wrong');
  await attempt();
  await attempt();
  runtime.advance(3_600_000);
  await expect(attempt()).rejects.toThrow('invalid_grant: *** has expired');
  await attempt();

  const used = provider.requests.map(({ body }) => new URLSearchParams(String(body)).get('refresh_token'));
  expect([used, mails.length]).toEqual([['first', 'second', 'second', 'first'], 3]);
});
