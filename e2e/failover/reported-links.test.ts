// What each broker says about links that are cut, and what the built-in webhook sends.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { expect, it, onTestFinished } from 'vitest';

const EVENTUALLY = { timeout: 40_000, interval: 500 };

it.skipIf(NATS_SERVER === undefined)(
  'a missing link is a problem on every broker, and one that is cut off says so',
  async () => {
    let alerts = '';
    const webhook = createServer((request, response) => {
      void text(request).then((body) => ((alerts += body), response.end()));
    });
    await once(webhook.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void webhook.close());
    const env = {
      GREVY_MONITOR_SIGNIN_SERVERADDRESS: 'http://127.0.0.1',
      GREVY_NOTIFICATIONS_WEBHOOK_URL: `http://127.0.0.1:${webhook.address().port}`,
      GREVY_NOTIFICATIONS_WEBHOOK_ALERTS: 'server',
      GREVY_NOTIFICATIONS_ALERTS_CHECKINTERVAL: '1s',
      GREVY_NOTIFICATIONS_ALERTS_UNSERVEDAFTER: '2s',
    };
    const cluster = await RunningCluster.start({ size: 3, partitionsCount: 1, isRelayed: true, env });
    onTestFinished(() => cluster.destroy());
    const problemsAt = async (nodeId: number) => {
      const response = await fetch(`http://${cluster.broker(nodeId).restAddress}/v2/grevy/cluster`);
      const { problems } = await response.json();
      return problems.filter((message) => message.includes(' is down'));
    };

    cluster.network.cutLink(0, 1);
    for (const nodeId of [2, 0, 1]) {
      await expect
        .poll(() => problemsAt(nodeId), EVENTUALLY)
        .toEqual([expect.stringMatching(`^Broker ${nodeId} .* link between brokers 0 and 1 is down`)]);
    }
    await expect
      .poll(() => alerts, EVENTUALLY)
      .toMatch(/Broker \d finds that the link between brokers 0 and 1/);

    cluster.network.cutLink(0, 2);
    const cutOff = expect.stringMatching(/unreachable\. Broker 0 .* may itself be cut off/);
    await expect.poll(() => problemsAt(0), EVENTUALLY).toEqual([cutOff, cutOff]);
    await expect
      .poll(() => problemsAt(2), EVENTUALLY)
      .toEqual(['Broker 0 is down. Broker 2 receives no heartbeats from it.']);

    cluster.network.heal();
    for (const nodeId of [0, 1, 2]) await expect.poll(() => problemsAt(nodeId), EVENTUALLY).toEqual([]);
  },
);
