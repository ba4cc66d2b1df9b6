// Commands that call other services, behind a proxy: the test notification, and the sources of an import.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { proxyTo } from '@grevy/test-support/network/loopback-proxy';
import { startTarget } from '@grevy/test-support/network/loopback-target';
import { run } from '@grevy/test-support/processes/run-in-process';
import { examplesOf, grevyArgumentsWith } from '@grevy/test-support/repository/pages';
import { MAIL_TOKEN, MailServer } from '@grevy/test-support/servers/mail-server';

async function testNotifications(accessToken: string) {
  const mail = await MailServer.start();
  const target = await startTarget(() => ({ access_token: accessToken }));
  onTestFinished(() => Promise.all([mail.stop(), target.close()]));
  const asked = await proxyTo(target.port);
  const env = {
    GREVY_MONITOR_SIGNIN_SERVERADDRESS: 'https://grevy.test',
    GREVY_NOTIFICATIONS_EMAIL_URL: `smtp://tasks%40example.com@127.0.0.1:${mail.port}`,
    GREVY_NOTIFICATIONS_EMAIL_FROM: 'tasks@example.com',
    GREVY_NOTIFICATIONS_EMAIL_OAUTH_TOKENURL: target.url,
    GREVY_NOTIFICATIONS_EMAIL_OAUTH_CLIENTID: 'id',
    GREVY_NOTIFICATIONS_EMAIL_OAUTH_CLIENTSECRET: 'secret',
    GREVY_NOTIFICATIONS_WEBHOOK_URL: 'http://chat.test/hook',
    GREVY_NOTIFICATIONS_WEBHOOK_FORMAT: 'mattermost',
  };
  const finished = await run('grevy', ['notifications', 'test', '--to', 'ana@example.com'], { env });
  return { ...finished, asked, mails: mail.mails, bodies: target.requests.map(({ body }) => String(body)) };
}

test('a test notification goes through each channel', { tags: 'long' }, async () => {
  expect(await testNotifications(MAIL_TOKEN)).toMatchObject({
    exitCode: 0,
    asked: ['POST http://chat.test/hook'],
    mails: [{ user: 'tasks@example.com', recipients: ['ana@example.com'] }],
    bodies: [
      'grant_type=client_credentials&client_id=id&client_secret=secret',
      expect.stringMatching(/^\{"text":"Test notification[^"]+"\}$/),
    ],
  });
});

test('the settings and the command of the guide send a test e-mail', async () => {
  const guide = 'docs/guides/notifications.md';
  const mail = await MailServer.start();
  onTestFinished(() => mail.stop());
  const directory = mkdtempSync(join(tmpdir(), 'grevy-notifications-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const { name, text } = examplesOf(guide).find(({ kind }) => kind === 'file');
  const file = join(directory, name);
  writeFileSync(file, text.replace(/smtps?:\S+/, mail.url));
  const [args] = grevyArgumentsWith(guide, 'notifications test', { [name]: file });

  expect(await run('grevy', args)).toMatchObject({ exitCode: 0, stderr: '' });
  expect(mail.mails).toMatchObject([{ recipients: ['ana@example.com'] }]);
});

test('a channel that fails is named, and the other is still tried', async () => {
  expect(await testNotifications('revoked-token')).toMatchObject({
    exitCode: 1,
    stdout: 'The request to the webhook was accepted.\n',
    stderr: expect.stringMatching(/The e-mail to ana@example.com has failed: .*535 \*\*\* is wrong/),
  });
});

test.each(['http://search.test:9200', 'http://camunda.test/v2'])(
  'the import reads %s through the proxy',
  async (source) => {
    const target = await startTarget((_request, response) => response.writeHead(403).end());
    const directory = mkdtempSync(join(tmpdir(), 'grevy-import-'));
    onTestFinished(() => target.close().then(() => rmSync(directory, { recursive: true })));
    const asked = await proxyTo(target.port);

    const { stderr } = await run('grevy', ['import', 'read', source, '--out', join(directory, 'bundle')]);

    expect(stderr).toContain('403');
    expect(asked[0]).toContain(source);
  },
);
