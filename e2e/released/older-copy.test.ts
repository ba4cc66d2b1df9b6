// A copy that 1.5.0 has restored shares the route password of its original, and still has to upgrade broker by broker (ADR 76).
import { expect, it, onTestFinished } from 'vitest';
import { releasedServer } from '@grevy/test-support/clients/toolchains';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { run } from '@grevy/test-support/processes/run-program';
import { temporaryBackupStore } from '@grevy/test-support/server/backup-store';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';

const RELEASE = await releasedServer();

it.skipIf(RELEASE === undefined || NATS_SERVER === undefined)(
  'a broker of such a copy refuses the contact points of production, and is upgraded and rolled back with its own',
  async () => {
    const env = temporaryBackupStore();
    const options = { size: 2, partitionsCount: 1, env, firstEntry: RELEASE };
    const production = await RunningCluster.start(options);
    onTestFinished(() => production.destroy());
    const { managementAddress } = production.broker(0);
    const backUp = (id: string) =>
      run('grevy', ['backup', 'create', id, '--management-address', managementAddress]);
    expect(await backUp('1')).toMatchObject({ exitCode: 0 });
    let overrides = {};
    const copy = await RunningCluster.restore({ ...options, envOf: () => overrides }, 1, '--copy');
    onTestFinished(() => copy.destroy());

    await copy.stopBroker(0);
    overrides = {
      ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS: `${copy.contactPoints},${production.contactPoints}`,
    };
    await expect(copy.startBroker(0)).rejects.toThrow('leads to another installation');
    expect(await backUp('2')).toMatchObject({ exitCode: 0 });

    overrides = {};
    const upgraded = await copy.startBroker(0);
    expect(await new ManagementCalls(upgraded.managementAddress).metric('grevy_restored_copy')).toBe(1);
    await copy.stopBroker(0);
    expect((await copy.startBroker(0, RELEASE)).output()).toContain('This is a restored copy');
  },
  400_000,
);
