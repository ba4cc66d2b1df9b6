// The notifications that wait on a broker are sent by the next leader when that broker is lost with its disk.
import { expect, onTestFinished, test } from 'vitest';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { Company } from '@grevy/test-support/server/company';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import {
  approvalProcess,
  Approvals,
  EVENTUALLY,
  notificationEnvironment,
} from '@grevy/test-support/server/notified-people';
import { MailServer } from '@grevy/test-support/servers/mail-server';

const company = await Company.start();
const HOUR_MS = 3_600_000;
const NUMBERS = [1, 2, 3, 4, 5, 6];

test.skipIf(NATS_SERVER === undefined)(
  'a failover loses no notification, and repeats none that was stored as sent',
  async () => {
    const mailServer = await MailServer.start();
    onTestFinished(() => mailServer.stop());
    const env = {
      ...company.environment(notificationEnvironment(mailServer)),
      ZEEBE_CLOCK_CONTROLLED: 'true',
    };
    const cluster = await RunningCluster.start({ size: 3, partitionsCount: 3, env });
    onTestFinished(() => cluster.destroy());
    const approvals = new Approvals(
      () => cluster.broker(cluster.running[0]),
      'cleo',
      (username) => company.headersOf(username),
    );
    const startAll = async (name: string, dueMs = 0) => {
      for (const number of NUMBERS) await approvals.start('approval', `${name} ${number}`, { dueMs });
    };
    const mailsTo = (headline: string, name: string) =>
      ['ana', 'ben'].flatMap((user) =>
        NUMBERS.map((number) => `${user}@example.com ${headline}: Approve – ${name} ${number}`),
      );
    const blockedBroker = async () => {
      for (const nodeId of cluster.running) {
        const management = new ManagementCalls(cluster.broker(nodeId).managementAddress);
        const labels = { partition: '1', exporter: 'notifications-email' };
        if ((await management.metric('grevy_exporter_blocked', labels)) === 1) return nodeId;
      }
      return undefined;
    };
    const beganMs = Date.now();
    await approvals.deploy(approvalProcess('approval'));
    await company.introduce(cluster.broker(cluster.running[0]));
    await startAll('before', beganMs + HOUR_MS);
    await expect.poll(() => mailServer.about('before'), EVENTUALLY).toEqual(mailsTo('New task', 'before'));

    await mailServer.stop();
    await startAll('waiting');
    let leader;
    await expect.poll(async () => (leader = await blockedBroker()), EVENTUALLY).toBeDefined();
    await approvals.pinClock(beganMs + 2 * HOUR_MS);
    await cluster.kill(leader, { withServer: true });
    await cluster.wipe(leader);
    await mailServer.listen();

    const expected = [
      ...mailsTo('New task', 'before'),
      ...mailsTo('New task', 'waiting'),
      ...mailsTo('Task overdue', 'before'),
    ];
    // The loss of a broker may move the other partitions too, which repeats a message that is in flight.
    await expect.poll(() => [...new Set(mailServer.about(''))], EVENTUALLY).toEqual(expected.sort());
    expect(new Set(mailServer.mails.map(({ headers }) => headers['message-id'])).size).toBe(expected.length);
    expect(mailServer.about('New task: Approve – before')).toEqual(mailsTo('New task', 'before'));
  },
  240_000,
);
