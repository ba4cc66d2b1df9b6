// A suspension and a draining definition are on the log: a new leader holds the instances, and lets them go on.
import { GrevyClient } from '@grevy/client';
import { expect, it, onTestFinished } from 'vitest';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { leaderOf, topologyOf } from '@grevy/test-support/cluster/seen-topology';

const ORDER = modelToXml(`process order
  start: startEvent
  pack: serviceTask type=pack
  paid: receiveTask message=paid correlationKey="=id"
  pause: intermediateCatchEvent timeDuration=PT10S
  f1: start -> pack
  f2: start -> paid
  f3: start -> pause`);
const IDS = ['a', 'b', 'c', 'd'];
const SLOW = { timeout: 90_000, interval: 200 };

it.skipIf(NATS_SERVER === undefined)(
  'suspended instances of a draining definition wait through a failover, and then catch up',
  { timeout: 240_000 },
  async () => {
    const cluster = await RunningCluster.start({ size: 3, partitionsCount: 2 });
    onTestFinished(() => cluster.destroy());
    const calls = new GatewayCalls(cluster.broker(0).address);
    onTestFinished(() => calls.close());
    const lost = leaderOf(await topologyOf(calls), 1);
    const survivor = cluster.broker((lost + 1) % 3);
    const client = new GrevyClient({
      address: survivor.address,
      restAddress: `http://${survivor.restAddress}`,
      environment: {},
    });
    onTestFinished(() => client.close());
    const post = (path, body = {}) => send(survivor, 'POST', path, { body });
    const statesOf = async (path) => (await post(`${path}/search`)).body.items?.map(({ state }) => state);
    const activate = async () =>
      (
        await post('/jobs/activation', {
          type: 'pack',
          timeout: 600_000,
          maxJobsToActivate: 9,
          requestTimeout: -1,
        })
      ).body.jobs ?? [];

    // given suspended instances on both partitions, whose messages have arrived and whose definition is deleted
    const [{ processDefinition }] = (await (await deployed(survivor, ORDER)).json()).deployments;
    const keys: string[] = [];
    for (const id of IDS) {
      const variables = JSON.stringify({ id });
      const { processInstanceKey } = await client.createProcessInstance({
        bpmnProcessId: 'order',
        variables,
      });
      await client.suspendProcessInstance({ processInstanceKey });
      await client.publishMessage({ name: 'paid', correlationKey: id, timeToLive: 600_000 });
      keys.push(processInstanceKey);
    }
    const timersDue = Date.now() + 10_000;
    expect((await post(`/resources/${processDefinition.processDefinitionKey}/deletion`)).status).toBe(200);

    // when a leader is lost, and the timers become due
    await cluster.kill(lost, { withServer: true });
    const change = (key) =>
      send(survivor, 'PUT', `/element-instances/${key}/variables`, { body: { variables: { seen: true } } });
    for (const key of keys) await expect.poll(async () => (await change(key)).status, SLOW).toBe(204);
    await expect.poll(() => Date.now(), SLOW).toBeGreaterThan(timersDue + 500);

    // then nothing has moved
    expect(await activate()).toEqual([]);
    expect(await statesOf('/process-instances')).toEqual(IDS.map(() => 'SUSPENDED'));
    expect(await statesOf('/process-definitions')).toEqual(['DRAINING']);
    expect((await post('/element-instances/wait-states/search')).body.items).toHaveLength(3 * IDS.length);

    // and after the resumption every job, message and timer comes, and the definition goes
    for (const processInstanceKey of keys) await client.resumeProcessInstance({ processInstanceKey });
    const jobs = await activate();
    expect(jobs.map((job) => job.processInstanceKey).sort()).toEqual(keys.toSorted());
    for (const { jobKey } of jobs) expect((await post(`/jobs/${jobKey}/completion`)).status).toBe(204);
    await expect.poll(() => statesOf('/process-instances'), SLOW).toEqual(IDS.map(() => 'COMPLETED'));
    await expect.poll(() => statesOf('/process-definitions'), SLOW).toEqual(['DELETED']);
  },
);
