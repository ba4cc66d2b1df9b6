// A copy that the previous release has restored upgrades broker by broker (ADR 76). Copies of 1.5.0 share the route password of
// their original, and `cluster/test/older-copy.test.ts` checks that their brokers refuse its contact points.
import { expect, it, onTestFinished } from 'vitest';
import { releasedServer } from '@grevy/test-support/clients/toolchains';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { run } from '@grevy/test-support/processes/run-program';
import { temporaryBackupStore } from '@grevy/test-support/server/backup-store';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';

const RELEASE = await releasedServer();

it.skipIf(RELEASE === undefined || NATS_SERVER === undefined)(
  'a broker of such a copy is upgraded and rolled back, and stays a copy',
  async () => {
    const env = temporaryBackupStore();
    const options = { size: 2, partitionsCount: 1, env, firstEntry: RELEASE };
    const production = await RunningCluster.start(options);
    onTestFinished(() => production.destroy());
    const { managementAddress } = production.broker(0);
    // A broker is ready before the topology has the leader that a backup needs.
    const backUp = () => run('grevy', ['backup', 'create', '1', '--management-address', managementAddress]);
    await expect.poll(backUp, { timeout: 60_000 }).toMatchObject({ exitCode: 0 });
    const copy = await RunningCluster.restore(options, 1, '--copy');
    onTestFinished(() => copy.destroy());

    await copy.stopBroker(0);
    const upgraded = await copy.startBroker(0);
    expect(await new ManagementCalls(upgraded.managementAddress).metric('grevy_restored_copy')).toBe(1);
    await copy.stopBroker(0);
    expect((await copy.startBroker(0, RELEASE)).output()).toContain('This is a restored copy');
  },
  400_000,
);
