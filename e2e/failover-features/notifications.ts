// The notifications that wait on a broker are sent by the next leader when that broker is lost with its disk.
import { afterAll, expect } from 'vitest';
import type { RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { Company } from '@grevy/test-support/server/company';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import {
  approvalProcess,
  Approvals,
  notificationEnvironment,
} from '@grevy/test-support/server/notified-people';
import { MailServer } from '@grevy/test-support/servers/mail-server';
import { EVENTUALLY, type Feature } from './feature.js';

const HOUR_MS = 3_600_000;
const NUMBERS = [1, 2, 3, 4, 5, 6];

/** Cleo gets single permissions, because `administrator.ts` can only set up its user while the role `admin` is empty. */
const PERMISSIONS_OF_CLEO = Object.entries({
  RESOURCE: 'CREATE',
  PROCESS_DEFINITION: 'CREATE_PROCESS_INSTANCE,READ_USER_TASK',
  SYSTEM: 'UPDATE',
}).flatMap(([RESOURCETYPE, PERMISSIONS], index) =>
  Object.entries({ OWNERTYPE: 'USER', OWNERID: 'cleo', RESOURCETYPE, RESOURCEID: '*', PERMISSIONS }).map(
    ([name, value]) => [`CAMUNDA_SECURITY_INITIALIZATION_AUTHORIZATIONS_${index}_${name}`, value],
  ),
);

const company = await Company.start();
const mailServer = await MailServer.start();
afterAll(() => mailServer.stop());

const approvalsAt = (cluster: RunningCluster) =>
  new Approvals(
    () => cluster.broker(cluster.running[0]),
    'cleo',
    (username) => company.headersOf(username),
  );

const mailsTo = (headline: string, name: string) =>
  ['ana', 'ben'].flatMap((user) =>
    NUMBERS.map((number) => `${user}@example.com ${headline}: Approve – ${name} ${number}`),
  );

export const notifications: Feature = {
  name: 'no notification is lost, and none is repeated that was stored as sent',
  settings: {
    ...company.environment(notificationEnvironment(mailServer)),
    ...Object.fromEntries(PERMISSIONS_OF_CLEO),
    CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED: 'true',
    ZEEBE_CLOCK_CONTROLLED: 'true',
  },

  async before({ cluster }) {
    const approvals = approvalsAt(cluster);
    const startAll = async (name: string, dueMs = 0) => {
      for (const number of NUMBERS) await approvals.start('approval', `${name} ${number}`, { dueMs });
    };
    await approvals.deploy(approvalProcess('approval'));
    await company.introduce(cluster.broker(cluster.running[0]));
    await startAll('before', Date.now() + HOUR_MS);
    await expect.poll(() => mailServer.about('before'), EVENTUALLY).toEqual(mailsTo('New task', 'before'));

    await mailServer.stop();
    await startAll('waiting');
  },

  /** Notifications wait on the leader, and the first tasks become overdue. */
  async atKill({ cluster, lost }) {
    const management = new ManagementCalls(cluster.broker(lost).managementAddress);
    const labels = { partition: '1', exporter: 'notifications-email' };
    await expect.poll(() => management.metric('grevy_exporter_blocked', labels), EVENTUALLY).toBe(1);
    // A pinned clock would keep the jobs of other features from timing out.
    await approvalsAt(cluster).call('POST', '/clock/add', { offset: 'PT2H' });
  },

  async after({ cluster, lost }) {
    await cluster.wipe(lost);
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
};
