// A broker whose disk has no room for the logs leaves its partitions to the others, and takes part again when there is room.
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { topologyOf } from '@grevy/test-support/cluster/seen-topology';

const INSTANCE = { bpmnProcessId: 'orders', version: -1, variables: '{}' };
const RESOURCES = [{ name: 'orders.bpmn', content: Buffer.from(chargeProcess('orders')) }];

/** Node.js as on a machine whose disk is full while the data directory has a file `full`. */
const DISK_THAT_FILLS = `--import=data:text/javascript,${encodeURIComponent(`
  import fs from 'node:fs';
  import { syncBuiltinESMExports } from 'node:module';
  const { statfs } = fs.promises;
  fs.promises.statfs = async (path) => ({ ...(await statfs(path)), ...(fs.existsSync(path + '/full') && { bavail: 0 }) });
  syncBuiltinESMExports();
`)}`;

describe.skipIf(NATS_SERVER === undefined)('three brokers, and the disk of the leader becomes full', () => {
  let cluster: RunningCluster;
  let full: number;
  /** At the broker with the full disk. */
  let calls: GatewayCalls;

  const leader = async () => (await topologyOf(calls)).leaders.get(1);
  const readiness = async () =>
    (await new ManagementCalls(cluster.broker(full).managementAddress).get('/ready')).status;
  const fullFile = () => join(cluster.directory, String(full), 'full');

  beforeAll(async () => {
    cluster = await RunningCluster.start({
      size: 3,
      partitionsCount: 2,
      env: { NODE_OPTIONS: DISK_THAT_FILLS, GREVY_BROKER_PARTITIONTHREADS: '1' },
    });
    calls = new GatewayCalls(cluster.broker(0).address);
    await calls.call('DeployResource', { resources: RESOURCES });
    full = (await leader()) ?? 0;
    calls.close();
    calls = new GatewayCalls(cluster.broker(full).address);
  });
  afterAll(async () => {
    calls.close();
    await cluster.destroy();
  });

  test('then another one leads, its copy is missed, and its gateway still serves', async () => {
    await writeFile(fullFile(), '');

    await expect
      .poll(() => cluster.broker(full).output(), { timeout: 40_000 })
      .toContain('stops replicating');
    await expect.poll(leader).toSatisfy((nodeId) => nodeId !== undefined && nodeId !== full);
    await expect.poll(() => calls.call('CreateProcessInstance', INSTANCE)).toMatchObject({ version: 1 });
    expect(await readiness()).toBe(503);
    await expect
      .poll(() => cluster.missingReplicasOf((full + 1) % 3, 1))
      .toMatchObject([{ server: `broker-${full}`, isAway: true }]);
  });

  test('when it has room again, then its copy counts: the partitions outlive the loss of another broker', async () => {
    await rm(fullFile());
    await expect.poll(readiness, { timeout: 40_000 }).toBe(204);

    await cluster.kill((full + 1) % 3, { withServer: true });

    await expect
      .poll(() => calls.call('CreateProcessInstance', INSTANCE), { timeout: 60_000 })
      .toMatchObject({ version: 1 });
  });
});
