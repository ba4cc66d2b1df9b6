// Who is notified of what, from the engine's records to a real SMTP server and a webhook. The tests share one pinned clock.
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { pino } from 'pino';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Company } from '@grevy/test-support/server/company';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import {
  approvalProcess,
  Approvals,
  EVENTUALLY,
  notificationEnvironment,
} from '@grevy/test-support/server/notified-people';
import { MailServer } from '@grevy/test-support/servers/mail-server';
import { loadConfiguration } from '../src/configuration/load-configuration.js';
import { startServer } from '../src/start-server.js';

const company = await Company.start();
const HOUR_MS = 3_600_000;
const posts = [];
const webhook = createServer(async (request, response) => {
  posts.push({ headers: request.headers, text: await text(request) });
  response.end();
});
let nowMs = Date.UTC(2200, 0, 1);
let mailServer: MailServer;
let server;
let approvals: Approvals;

beforeAll(async () => {
  mailServer = await MailServer.start();
  await once(webhook.listen(0, '127.0.0.1'), 'listening');
  const environment = {
    ...company.environment(notificationEnvironment(mailServer)),
    GREVY_NOTIFICATIONS_WEBHOOK_URL: `http://127.0.0.1:${webhook.address().port}/hook`,
    GREVY_NOTIFICATIONS_WEBHOOK_SECRET: 'a secret',
    GREVY_REST_MASKEDVARIABLES: 'iban',
    GREVY_DATA_EPHEMERAL: 'true',
    ZEEBE_CLOCK_CONTROLLED: 'true',
  };
  const options = loadConfiguration({ environment }).server;
  const host = '127.0.0.1';
  const ports = {
    host,
    port: 0,
    managementHost: host,
    managementPort: 0,
    rest: { ...options.rest, host, port: 0 },
  };
  server = await startServer({ ...options, ...ports, logger: pino({ level: 'silent' }) });
  const api = { restAddress: `${host}:${server.restAddress.port}` };
  await company.introduce(api);
  approvals = new Approvals(
    () => api,
    'cleo',
    (username) => company.headersOf(username),
  );
  await approvals.deploy(approvalProcess('native'));
  await approvals.deploy(approvalProcess('job-based', { isNative: false }));
  await approvals.deploy(approvalProcess('checked', { listener: 'assigning' }));
  await approvals.pinClock(nowMs);
});
afterAll(async () => {
  await server?.stop();
  await mailServer.stop();
  webhook.close();
});

const passHours = (hours: number) => approvals.pinClock((nowMs += hours * HOUR_MS));
const mailsAbout = (caseName: string) =>
  mailServer.about(`– ${caseName}`).map((line) => line.replace(/@\S+|: .*/g, ''));
const expectMails = (caseName: string, expected: readonly string[]) =>
  expect.poll(() => mailsAbout(caseName), EVENTUALLY).toEqual(expected.toSorted());
const NEW = ['ana New task', 'ben New task'];
const OVERDUE = ['ana Task overdue', 'ben Task overdue'];

let markers = 0;
/** Notifications are sent in order, so when a later task has been reported as overdue, no earlier mail is pending. */
async function expectOnly(caseName: string, expected: readonly string[]): Promise<void> {
  const marker = `marker ${++markers}.`;
  await approvals.start('native', marker, { assignee: 'cleo', dueMs: nowMs + 1 });
  await approvals.pinClock((nowMs += 1));
  await expectMails(marker, ['cleo Task assigned', 'cleo Task overdue']);
  expect(mailsAbout(caseName)).toEqual(expected.toSorted());
}

async function completeListener(result: object): Promise<void> {
  const request = { type: 'checked', timeout: 1e14, maxJobsToActivate: 1, requestTimeout: 30_000 };
  const { jobs } = await approvals.call('POST', '/jobs/activation', request);
  await approvals.call('POST', `/jobs/${jobs[0].jobKey}/completion`, {
    result: { type: 'userTask', ...result },
  });
}

test('a new task is mailed to each member of its group, and posted to the webhook', async () => {
  const task = await approvals.start('native', 'Lisbon', { dueMs: Date.UTC(2300, 2, 4, 12), amount: 4711 });
  const link = `https://example.com/grevy/tasklist/${task.userTaskKey}`;

  await expectMails('Lisbon', NEW);
  const [{ headers, body, recipients, user }] = mailServer.mails;
  expect([recipients, user]).toEqual([['ana@example.com'], 'grevy']);
  expect(headers).toMatchObject({
    from: 'Expenses <tasks@example.com>',
    to: 'ANA <ana@example.com>',
    subject: 'New task: Approve – Lisbon',
    'auto-submitted': 'auto-generated',
  });
  expect(body).toContain('Task: Approve\nCase: Lisbon\nProcess: Expenses\nDue date: ');
  expect(body).toContain(link);

  await expect.poll(() => posts, EVENTUALLY).toHaveLength(1);
  const [post] = posts;
  const signed = `${post.headers['webhook-id']}.${post.headers['webhook-timestamp']}.${post.text}`;
  expect(post.headers['webhook-signature']).toBe(
    `v1,${createHmac('sha256', 'a secret').update(signed).digest('base64')}`,
  );
  expect(JSON.parse(post.text)).toMatchObject({
    id: post.headers['webhook-id'],
    type: 'grevy.task.new',
    text: expect.stringContaining('Offered to: Sales'),
    link,
    caseName: 'Lisbon',
    task: { userTaskKey: task.userTaskKey, name: 'Approve', dueDate: '2300-03-04T12:00:00.000Z' },
  });
  expect(body + post.text).not.toMatch(/amount|\b4711\b/);
});

test.each(['native', 'job-based'])(
  'a %s task is reported to whoever has not caused the change',
  async (kind) => {
    const caseName = `changes ${kind}`;
    const { userTaskKey } = await approvals.start(kind, caseName);
    const path = `/user-tasks/${userTaskKey}`;
    await expectMails(caseName, NEW);

    await approvals.as('ana').call('POST', `${path}/assignment`, { assignee: 'ana' });
    await expectOnly(caseName, NEW);
    await approvals.as('ana').call('POST', `${path}/assignment`, { assignee: 'cleo' });
    await expectMails(caseName, [...NEW, 'cleo Task assigned']);
    await approvals.as('ana').call('DELETE', `${path}/assignee`);

    await expectOnly(caseName, [...NEW, 'cleo Task assigned', 'ben New task']);
  },
);

test.each(['native', 'job-based'])(
  'a %s task with an assignee is reported to the assignee alone',
  async (kind) => {
    await approvals.start(kind, `own ${kind}`, { assignee: 'ben', dueMs: nowMs + HOUR_MS });
    await expectMails(`own ${kind}`, ['ben Task assigned']);

    await passHours(72);

    await expectOnly(`own ${kind}`, ['ben Task assigned', 'ben Task overdue']);
  },
);

test.each(['native', 'job-based'])(
  'a %s task is overdue once for each due date that passes',
  async (kind) => {
    const caseName = `moved ${kind}`;
    const { userTaskKey } = await approvals.start(kind, caseName, { dueMs: nowMs + HOUR_MS });
    const moveTo = (dueMs: number) =>
      approvals.call('PATCH', `/user-tasks/${userTaskKey}`, {
        changeset: { dueDate: new Date(dueMs).toISOString() },
      });

    await moveTo(nowMs + 3 * HOUR_MS);
    await passHours(2);
    await expectOnly(caseName, NEW);
    await passHours(2);
    await expectOnly(caseName, [...NEW, ...OVERDUE]);
    await moveTo(nowMs - 100 * HOUR_MS);

    await expectOnly(caseName, [...NEW, ...OVERDUE, ...OVERDUE]);
  },
);

test('a task that is created overdue is reported as new and as overdue', async () => {
  await approvals.start('native', 'late', { dueMs: nowMs - 1_000 * HOUR_MS });

  await expectOnly('late', [...NEW, ...OVERDUE]);
});

test('completed and canceled tasks do not become overdue', async () => {
  const completed = await approvals.start('native', 'ended 1', { dueMs: nowMs + HOUR_MS });
  const canceled = await approvals.start('job-based', 'ended 2', { dueMs: nowMs + HOUR_MS });
  await expectMails('ended', [...NEW, ...NEW]);

  await approvals.call('POST', `/user-tasks/${completed.userTaskKey}/completion`, {});
  await approvals.call('POST', `/process-instances/${canceled.processInstanceKey}/cancellation`, {});
  await passHours(2);

  await expectOnly('ended', [...NEW, ...NEW]);
});

test('the assignee of the model is notified only when the listener has agreed, and the group if it denies', async () => {
  await approvals.start('checked', 'denied', { assignee: 'cleo' });
  await expectOnly('denied', []);

  await completeListener({ denied: true, deniedReason: 'on leave' });

  await expectOnly('denied', NEW);
});

test('a claim that a listener corrects is reported to the person who gets the task', async () => {
  const { userTaskKey } = await approvals.start('checked', 'corrected');
  await expectMails('corrected', NEW);

  const claim = { assignee: 'ana', allowOverride: false };
  await Promise.all([
    approvals.as('ana').call('POST', `/user-tasks/${userTaskKey}/assignment`, claim),
    completeListener({ corrections: { assignee: 'cleo' } }),
  ]);

  await expectOnly('corrected', [...NEW, 'cleo Task assigned']);
});

test('a migration notifies only if it replaces the task, and the due date still counts', async () => {
  const targetProcessDefinitionKey = await approvals.deploy(approvalProcess('successor'));
  const mappingInstructions = [{ sourceElementId: 'approve', targetElementId: 'approve' }];
  const kept = await approvals.start('native', 'kept', { dueMs: nowMs + HOUR_MS });
  const replaced = await approvals.start('job-based', 'replaced', { dueMs: nowMs + HOUR_MS });
  await expectMails('replaced', NEW);

  for (const { processInstanceKey } of [kept, replaced])
    await approvals.call('POST', `/process-instances/${processInstanceKey}/migration`, {
      targetProcessDefinitionKey,
      mappingInstructions,
    });
  await passHours(2);

  await expectOnly('kept', [...NEW, ...OVERDUE]);
  expect(mailsAbout('replaced')).toEqual([...NEW, ...NEW, ...OVERDUE].toSorted());
});

test('the name of a case does not repeat a masked variable', async () => {
  const iban = 'DE02120300000000202051';
  const { userTaskKey } = await approvals.start('native', iban, { iban });

  const all = () => [
    ...mailServer.mails.map((mail) => JSON.stringify(mail)),
    ...posts.map((post) => post.text),
  ];
  await expect
    .poll(() => all().filter((each) => each.includes(`/${userTaskKey}`)), EVENTUALLY)
    .toHaveLength(3);
  expect(all().join()).not.toContain(iban);
});

test('a rejected recipient and one without an address are counted, and hold up nobody', async () => {
  const management = new ManagementCalls(`127.0.0.1:${server.managementAddress.port}`);
  const count = (name: string) => management.metric(`grevy_notifications_email_${name}_total`);
  mailServer.replies.set('ana@example.com', [550, 'No such user']);

  // With a provider, a username that is an address is used as it is.
  const assignee = company.providerUrl === undefined ? 'stranger@example.org' : 'stranger';
  await approvals.start('native', 'stranger', { assignee });
  await approvals.start('native', 'rejected');

  await expectOnly('rejected', ['ben New task']);
  expect(mailsAbout('stranger')).toEqual([]);
  await expect.poll(() => Promise.all([count('rejected'), count('unreachable')]), EVENTUALLY).toEqual([1, 1]);
  mailServer.replies.clear();
});

test('a due date counts after the clock has been moved back', async () => {
  await passHours(-24);
  await approvals.start('native', 'earlier', { assignee: 'ben', dueMs: nowMs + HOUR_MS });
  await expectOnly('earlier', ['ben Task assigned']);

  await passHours(2);

  await expectOnly('earlier', ['ben Task assigned', 'ben Task overdue']);
});
