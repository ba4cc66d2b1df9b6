// A restored cluster and its original cannot join each other, although they share all settings (ADR 76).
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import {
  CLUSTER_ENVIRONMENT,
  freePorts,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';
import { run } from '@grevy/test-support/processes/run-program';
import { send } from '@grevy/test-support/rest/rest-calls';
import { temporaryBackupStore } from '@grevy/test-support/server/backup-store';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';

const WAIT = { timeout: 60_000, interval: 200 };
const NODE_IDS = [0, 1];
const CONTACT_POINTS = 'ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS';

const metricOf = (server: RunningServer, name: string) =>
  new ManagementCalls(server.managementAddress).metric(name);
const startAll = (cluster: RunningCluster) => Promise.all(NODE_IDS.map((id) => cluster.startBroker(id)));
const stopAll = (cluster: RunningCluster) => Promise.all(NODE_IDS.map((id) => cluster.stopBroker(id)));
const natsFileOf = (cluster: RunningCluster, nodeId: number, name: string) =>
  readFile(join(cluster.directory, String(nodeId), 'nats', name), 'utf8').catch(() => '');

/** Each message can be published once, so it shows which log a server writes to. */
async function publish(server: RunningServer, messageId: string): Promise<number> {
  const body = { name: 'mark', correlationKey: 'key', messageId, timeToLive: 3_600_000 };
  return (await send(server, 'POST', '/messages/publication', { body })).status;
}

it.skipIf(NATS_SERVER === undefined)(
  'a copy with the contact points of production harms neither, whoever has won the elections, also after its release',
  async () => {
    const env = temporaryBackupStore();
    const options = { size: NODE_IDS.length, partitionsCount: 1, env };
    const production = await RunningCluster.start(options);
    onTestFinished(() => production.destroy());
    const backup = ['backup', 'create', '1', '--management-address', production.broker(0).managementAddress];
    await production.whenLeadersAreKnownTo(0);
    const { exitCode, stderr } = await run('grevy', backup);
    expect(exitCode, stderr).toBe(0);

    let overrides: Record<string, string> = { [CONTACT_POINTS]: production.contactPoints };
    const copy = await RunningCluster.prepare({ ...options, envOf: () => overrides });
    onTestFinished(() => copy.destroy());
    const restore = ['restore', '--backup-id', '1'];
    expect(await copy.run(0, [...restore, '--copy'])).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('takes no part in this restore'),
    });

    // This gateway is there before the copy, as in a recovery.
    const [port] = await freePorts(1);
    const gatewayEnv = { ...CLUSTER_ENVIRONMENT, ZEEBE_GATEWAY_CLUSTER_PORT: String(port) };
    const gateway = await startServer(['--contact-points', copy.contactPoints], gatewayEnv, 'gateway');
    onTestFinished(async () => void (await gateway.stop()));
    overrides = {};
    const restored = await Promise.all(NODE_IDS.map((id) => copy.run(id, [...restore, '--copy'])));
    expect(restored).toMatchObject(NODE_IDS.map(() => ({ exitCode: 0 })));
    expect(await copy.run(0, restore)).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('has a restored copy'),
    });

    const expectSeparate = async (round: string, isCopy: boolean): Promise<void> => {
      await expect.poll(() => publish(production.broker(0), round), WAIT).toBe(200);
      await expect.poll(() => publish(gateway, round), WAIT).toBe(200);
      for (const id of NODE_IDS) {
        const [original, copied] = [production.broker(id), copy.broker(id)];
        // The copy keeps trying.
        await expect
          .poll(() => natsFileOf(production, id, 'server.log'), WAIT)
          .toContain('authentication error');
        expect([await publish(original, round), await publish(copied, round)]).toEqual([409, 409]);
        expect(await metricOf(original, 'grevy_nats_peers')).toBe(1);
        expect(await natsFileOf(production, id, 'cluster-configuration.json')).not.toContain('restore');
        expect(await metricOf(original, 'grevy_restored_copy')).toBe(0);
        expect(await metricOf(copied, 'grevy_restored_copy')).toBe(Number(isCopy));
      }
    };

    // Production has leaders when the copy comes.
    overrides = { [CONTACT_POINTS]: `${production.contactPoints},${copy.contactPoints}` };
    await startAll(copy);
    await expectSeparate('production leads', true);

    // The released copy has leaders, from more elections, when production comes.
    expect((await send(gateway, 'POST', '/grevy/copy/release')).status).toBeLessThan(300);
    await Promise.all([stopAll(production), stopAll(copy)]);
    await startAll(copy);
    await startAll(production);
    await expectSeparate('the copy leads', false);
    expect(await publish(production.broker(1), 'production leads')).toBe(409);

    await copy.kill(1, { withServer: true });
    await copy.wipe(1);
    await expect(copy.startBroker(1)).rejects.toThrow('lead to different installations');
  },
  400_000,
);
