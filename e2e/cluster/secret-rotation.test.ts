/** Three brokers and a gateway, each with its `nats-server`, change the cluster secret while a log is written. */
import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { startConnected } from '../../packages/cluster/src/nats/start-connected.js';
import { openCluster } from '../../packages/cluster/src/open-cluster.js';
import { probeRoute } from '../../packages/cluster/src/secret/probe-route.js';
import { routePassword } from '../../packages/cluster/src/secret/route-passwords.js';
import { freePort } from '@grevy/test-support/network/free-port';
import { appendAt, leadEmptyLog } from '@grevy/test-support/nats/log-writing';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { TestCluster } from '@grevy/test-support/nats/test-cluster';

const OLD = 'a secret of the tests';
const NEW = 'the next secret of the tests';
const POLLING = { timeout: 90_000, interval: 200 };

test.skipIf(NATS_SERVER === undefined)(
  'given a new secret on all processes, then they switch to it while the log is written, and the old one is refused',
  async () => {
    const cluster = await TestCluster.create(3);
    onTestFinished(() => cluster.destroy());
    const root = dirname(cluster.settings(0).directory);
    const secretFile = join(root, 'secret');
    await writeFile(secretFile, OLD);
    const lines: string[] = [];
    const addresses = [...cluster.settings(0).initialContactPoints];
    const startBroker = async (nodeId: number, secrets: object) => {
      const onWaiting = (line: string) => lines.push(`${nodeId}: ${line}`);
      const settings = { ...cluster.settings(nodeId), ...secrets };
      cluster.brokers[nodeId] = await openCluster(settings, { runtime: SYSTEM_RUNTIME, onWaiting });
      return cluster.brokers[nodeId];
    };
    const stopBroker = async (nodeId: number) => {
      await cluster.brokers[nodeId].close();
      cluster.brokers[nodeId] = undefined;
    };
    const brokers = await Promise.all([0, 1, 2].map((nodeId) => startBroker(nodeId, { secretFile })));
    const [log] = await Promise.all(brokers.map((broker) => broker.log(1)));

    // The gateway has one contact point, and must find the other brokers under both secrets.
    const port = await freePort();
    const gatewaySettings = {
      ...cluster.settings(0),
      initialContactPoints: addresses.slice(0, 1),
      internalApi: { host: '127.0.0.1', port },
      directory: join(root, 'gateway'),
    };
    const startGateway = (secrets: object) =>
      startConnected(
        { ...gatewaySettings, ...secrets },
        { name: 'gateway-a', tags: [], hasStreams: false, brokers: 0 },
        SYSTEM_RUNTIME,
        { onProblem: (line) => lines.push(`gateway: ${line}`) },
      );
    let gateway = await startGateway({});
    onTestFinished(() => gateway.close());
    const reports = () =>
      Promise.all([...cluster.brokers.map((each) => each.natsReport()), gateway.report()]);
    const logged = (text: string) => expect.poll(() => lines.join('\n'), POLLING).toContain(text);

    const writer = await leadEmptyLog(log);
    const outcomes: string[] = [];
    let isWriting = true;
    const writing = (async () => {
      while (isWriting) {
        outcomes.push(await appendAt(writer, outcomes.length + 1));
        await new Promise((resolve) => setTimeout(resolve, 100));
      }
    })();
    onTestFinished(() => void (isWriting = false));

    // Nobody switches while a connected process lacks the new secret.
    await writeFile(secretFile, `${NEW}\n`);
    await logged('0: The rotation of the cluster secret waits for gateway-a to get the same new secret.');
    await gateway.close();
    gateway = await startGateway({ nextSecret: NEW });

    // A broker that goes down halfway holds the rotation up, and finds its way back.
    await logged('0: This process has switched');
    await stopBroker(2);
    await logged('1: The rotation of the cluster secret waits for broker-2 to connect.');
    await startBroker(2, { nextSecret: NEW });

    await expect
      .poll(async () => (await reports()).map((each) => [each.isRotatingSecret, each.server?.peers]), POLLING)
      .toEqual(Array(4).fill([false, 3]));
    const written = outcomes.length;
    await expect.poll(() => outcomes.length, POLLING).toBeGreaterThan(written);
    isWriting = false;
    await writing;
    await log.close();
    expect(new Set(outcomes)).toEqual(new Set(['durable']));

    const passwords = [OLD, NEW].map((secret) => routePassword('test', secret));
    for (const address of [...addresses, `127.0.0.1:${port}`]) {
      const probed = await probeRoute(address, passwords, gatewaySettings, SYSTEM_RUNTIME);
      expect(probed?.password).toBe(passwords[1]);
    }
    const serverLogs = ['0', '1', '2', 'gateway'].map((name) =>
      readFile(join(root, name, 'server.log'), 'utf8'),
    );
    const everything = [...lines, ...(await Promise.all(serverLogs))].join('\n');
    for (const hidden of [OLD, NEW, ...passwords]) expect(everything.includes(hidden)).toBe(false);
  },
);
