// Notifications of a server with three partitions: when they are switched on, and across an outage of the mail server and a crash.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Company } from '@grevy/test-support/server/company';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import {
  approvalProcess,
  Approvals,
  EVENTUALLY,
  notificationEnvironment,
} from '@grevy/test-support/server/notified-people';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';
import { MAIL_PASSWORD, MailServer } from '@grevy/test-support/servers/mail-server';

const company = await Company.start();
const HOUR_MS = 3_600_000;
const PARTITIONS = ['1', '2', '3'];
const mailsTo = (headline: string, name: string) =>
  PARTITIONS.map((number) => `ben@example.com ${headline}: Approve – ${name} ${number}`);

test('nothing from before is mailed, nothing is lost, and a clean restart repeats nothing', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'grevy-notifications-'));
  const mailServer = await MailServer.start();
  let server: RunningServer;
  onTestFinished(async () => {
    await server.stop('SIGKILL');
    await mailServer.stop();
    await rm(directory, { recursive: true, force: true });
  });
  const start = async (environment = {}) => {
    server = await startServer(['--data', directory], {
      ...company.environment(notificationEnvironment(mailServer)),
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3',
      ZEEBE_CLOCK_CONTROLLED: 'true',
      ...environment,
    });
  };
  const approvals = new Approvals(
    () => server,
    'cleo',
    (username) => company.headersOf(username),
  );
  /** The gateway gives consecutive instances to different partitions. */
  const startThree = async (name: string, dueMs = 0) => {
    const tasks: { userTaskKey: string }[] = [];
    for (const number of PARTITIONS)
      tasks.push(await approvals.start('approval', `${name} ${number}`, { assignee: 'ben', dueMs }));
    return tasks;
  };
  const expectMails = (name: string, expected: readonly string[]) =>
    expect.poll(() => mailServer.about(name), EVENTUALLY).toEqual(expected);
  const blocked = () => {
    const management = new ManagementCalls(server.managementAddress);
    const exporter = 'notifications-email';
    return Promise.all(
      PARTITIONS.map((partition) => management.metric('grevy_exporter_blocked', { partition, exporter })),
    );
  };
  const beganMs = Date.now();

  await start({ GREVY_NOTIFICATIONS_EMAIL_URL: '' });
  await company.introduce(server);
  await approvals.deploy(approvalProcess('approval'));
  await startThree('long overdue', beganMs - HOUR_MS);
  await startThree('due soon', beganMs + HOUR_MS);
  await server.stop();

  await start();
  await mailServer.stop();
  await startThree('during the outage');
  const ended = await startThree('ended');
  await expect.poll(blocked, EVENTUALLY).toEqual([1, 1, 1]);
  for (const { userTaskKey } of ended)
    await approvals.call('POST', `/user-tasks/${userTaskKey}/completion`, {});
  await approvals.pinClock(beganMs + 2 * HOUR_MS);
  await server.stop('SIGKILL');
  expect(server.output()).toContain('Notifications cannot be sent and will be retried');
  expect(server.output()).not.toMatch(new RegExp(MAIL_PASSWORD.replace('/', '.*')));

  await mailServer.listen();
  await start();
  await expectMails('during the outage', mailsTo('Task assigned', 'during the outage'));
  await expectMails('due soon', mailsTo('Task overdue', 'due soon'));
  await expect.poll(blocked, EVENTUALLY).toEqual([0, 0, 0]);
  expect(await server.stop()).toBe(0);

  await start();
  await startThree('last', beganMs + 3 * HOUR_MS);
  await approvals.pinClock(beganMs + 4 * HOUR_MS);
  await expectMails('last', [...mailsTo('Task assigned', 'last'), ...mailsTo('Task overdue', 'last')]);
  expect(mailServer.mails).toHaveLength(12);
});
