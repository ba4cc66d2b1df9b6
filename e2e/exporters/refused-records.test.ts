// Refused records lie with the broker that led at the time, and only the present leader can export them.
import { expect, it, onTestFinished } from 'vitest';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { createInstances, pickyReceiver } from '@grevy/test-support/mocks/picky-receiver';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';

const REFUSED = '/actuator/exporting/refused';

it.skipIf(NATS_SERVER === undefined)(
  'given refused records on a broker that no longer leads, then it is unhealthy until any broker is asked to retry them',
  async () => {
    const receiver = await pickyReceiver();
    const env = { ...receiver.env, MANAGEMENT_ENDPOINT_PARTITIONS_ENABLED: 'true' };
    const cluster = await RunningCluster.start({ size: 3, partitionsCount: 1, env });
    onTestFinished(() => cluster.destroy(), 60_000);
    const at = (nodeId: number) => new ManagementCalls(cluster.broker(nodeId).managementAddress);
    const files = async () => ((await at(0).get(REFUSED)).body as { files: { brokerId: number }[] }).files;
    await createInstances(cluster.broker(0).address, 2);
    await expect.poll(files).toMatchObject([{ records: 2 }]);
    const former = Number((await files())[0]?.brokerId);
    const other = (former + 1) % 3;

    await cluster.stopBroker(former);
    expect((await at(other).get(REFUSED)).text).toContain(`The records of broker ${former} are left out`);
    await cluster.startBroker(former);

    expect((await at(former).get('/actuator/partitions')).body).toMatchObject({ 1: { role: 'FOLLOWER' } });
    expect((await at(former).get('/health')).status).toBe(503);
    receiver.status = 204;
    await expect
      .poll(() => at(other).post(`${REFUSED}/retry`))
      .toMatchObject({ status: 200, body: { files: [] } });
    expect(receiver.events).toBe(2);
    await expect.poll(() => at(former).get('/health')).toMatchObject({ status: 204 });
  },
  240_000,
);
