// Refused records lie with the broker that led at the time, and only the present leader can export them.
import { expect, it, onTestFinished } from 'vitest';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { createInstances, pickyReceiver } from '@grevy/test-support/mocks/picky-receiver';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { send } from '@grevy/test-support/rest/rest-calls';

const EVENTUALLY = { timeout: 60_000, interval: 250 };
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
);

it.skipIf(NATS_SERVER === undefined)(
  'given refused records on a disk that is replaced, then their problem stays until they are discarded',
  async () => {
    const receiver = await pickyReceiver();
    const cluster = await RunningCluster.start({ size: 3, partitionsCount: 1, env: receiver.env });
    onTestFinished(() => cluster.destroy(), 60_000);
    const management = () => new ManagementCalls(cluster.broker(0).managementAddress);
    const problems = async () =>
      JSON.stringify((await send(cluster.broker(0), 'GET', '/grevy/problems')).body);
    await createInstances(cluster.broker(0).address, 2);
    const files = async () => (await management().get(REFUSED)).body.files;
    await expect.poll(files, EVENTUALLY).toMatchObject([{ records: 2 }]);
    const [{ brokerId }] = await files();

    await cluster.stopBroker(brokerId);
    await cluster.wipe(brokerId);
    await cluster.startBroker(brokerId);

    await expect
      .poll(async () => (await management().get(REFUSED)).text, EVENTUALLY)
      .toContain('The file of 2 rejected records is gone');
    await expect.poll(problems, EVENTUALLY).toContain('has rejected 2 records');
    expect(await management().post(`${REFUSED}/retry`)).toMatchObject({ status: 503 });
    expect(await management().post(`${REFUSED}/discard`)).toMatchObject({ status: 200 });
    expect(await management().get(REFUSED)).toMatchObject({ status: 200, body: { files: [] } });
    await expect.poll(problems, EVENTUALLY).not.toContain('has rejected');
  },
);
