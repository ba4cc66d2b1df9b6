// Many incidents on three partitions are one alert, which the next leader neither repeats nor forgets. Workers count at any gateway.
import { expect, onTestFinished, test } from 'vitest';
import {
  CLUSTER_ENVIRONMENT,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';
import { freePorts } from '@grevy/test-support/network/free-port';
import { alertEnvironment, oneStepProcess, STEPS } from '@grevy/test-support/server/alerted-processes';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { Approvals, EVENTUALLY } from '@grevy/test-support/server/notified-people';
import { startServer } from '@grevy/test-support/server/running-server';
import { MailServer } from '@grevy/test-support/servers/mail-server';

const INCIDENTS = 10_000;
const INSTANCES = 10;
const FAILING_STEPS = STEPS.incident.replace(
  '</serviceTask>',
  `<multiInstanceLoopCharacteristics><extensionElements>
    <zeebe:loopCharacteristics inputCollection="=for i in 1..${INCIDENTS / INSTANCES} return i" />
  </extensionElements></multiInstanceLoopCharacteristics>$&`,
);

test.skipIf(NATS_SERVER === undefined || process.env['GREVY_RELEASE_TEST'] !== 'true')(
  'each alert fires once and clears once, although its leader is lost in between',
  async () => {
    const mailServer = await MailServer.start();
    onTestFinished(() => mailServer.stop());
    const env = {
      ...alertEnvironment(mailServer),
      GREVY_NOTIFICATIONS_ALERTS_CHECKINTERVAL: '500ms',
      GREVY_NOTIFICATIONS_ALERTS_UNSERVEDAFTER: '2s',
    };
    const cluster = await RunningCluster.start({ size: 3, partitionsCount: 3, env });
    onTestFinished(() => cluster.destroy());
    const [port] = await freePorts(1);
    const gateway = await startServer(
      ['--contact-points', cluster.contactPoints],
      { ...CLUSTER_ENVIRONMENT, ZEEBE_GATEWAY_CLUSTER_PORT: String(port) },
      'gateway',
    );
    onTestFinished(() => gateway.stop());
    const api = new Approvals(() => cluster.broker(cluster.running[0]));
    const start = async (processDefinitionId: string, type = '') =>
      (await api.call('POST', '/process-instances', { processDefinitionId, variables: { type } }))
        .processInstanceKey;
    const checksOfBrokers = () =>
      Promise.all(
        cluster.running.map(
          async (nodeId) =>
            (await new ManagementCalls(cluster.broker(nodeId).managementAddress).metric(
              'grevy_alerts_email_checks_total',
            )) ?? 0,
        ),
      );
    /** Takes longer than `unservedAfter` and than the storing of metadata. Returns the broker that checks. */
    const passChecks = async () => {
      const before = await checksOfBrokers();
      let index = -1;
      await expect
        .poll(
          async () =>
            (index = (await checksOfBrokers()).findIndex((checks, each) => checks > before[each] + 6)),
          { ...EVENTUALLY, interval: 500 },
        )
        .not.toBe(-1);
      return cluster.running[index];
    };
    const mails = (state: string) => [
      `ops@example.com ${state}: Incidents – order – step`,
      `ops@example.com ${state}: Jobs without a worker – ship – nobody`,
    ];
    await api.deploy(oneStepProcess('order', FAILING_STEPS));
    await api.deploy(oneStepProcess('ship', STEPS.job));

    // The worker holds no job, so only its gateway can tell that the second job is served.
    const worker = new Approvals(() => gateway);
    await worker.call('POST', '/jobs/activation', {
      type: 'remote',
      timeout: 1e6,
      maxJobsToActivate: 1,
      requestTimeout: -1,
    });
    await start('ship', 'remote');
    const { jobs } = await worker.call('POST', '/jobs/activation', {
      type: 'remote',
      timeout: 1e6,
      maxJobsToActivate: 1,
      requestTimeout: 600_000,
    });
    await worker.call('POST', `/jobs/${jobs[0].jobKey}/completion`, {});
    await start('ship', 'remote');

    const orders = [];
    while (orders.length < INSTANCES) orders.push(await start('order'));
    await start('ship', 'nobody');
    // A start that has timed out is repeated, which may add an instance.
    const incidents = async () => (await api.call('GET', '/grevy/incidents/groups')).items[0].activeIncidents;
    await expect.poll(incidents, { ...EVENTUALLY, interval: 500 }).toBeGreaterThanOrEqual(INCIDENTS);
    expect(new Set(orders.map((key) => BigInt(key) >> 51n)).size).toBe(3);
    // The alert of the incidents is repeated if it fired before a tenth of them existed.
    await expect.poll(() => [...new Set(mailServer.about(''))], EVENTUALLY).toEqual(mails('Alert'));
    const leader = await passChecks();
    const fired = mailServer.about('');
    expect(fired.length).toBeLessThanOrEqual(2 + Math.log10(INCIDENTS));

    await cluster.kill(leader, { withServer: true });
    const afterLoss = [...fired, 'ops@example.com Alert: Server – Broker down'];
    await expect.poll(() => mailServer.about(''), EVENTUALLY).toEqual(afterLoss);
    await passChecks();
    expect(mailServer.about('')).toEqual(afterLoss);

    await api.call('POST', '/process-instances/cancellation', { filter: { state: 'ACTIVE' } });
    await expect.poll(() => mailServer.about(''), EVENTUALLY).toEqual([...afterLoss, ...mails('Cleared')]);
  },
);
