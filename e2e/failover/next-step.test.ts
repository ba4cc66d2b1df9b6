// The checkout of the manual, with sign-in: commands go to one gateway, waits to another, and a leader fails in between.
import { GrevyClient } from '@grevy/client';
import { expect, it, onTestFinished } from 'vitest';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { examplesOf } from '@grevy/test-support/repository/pages';
import { send } from '@grevy/test-support/rest/rest-calls';

const MODEL = examplesOf('docs/guides/user-tasks.md').find(({ name }) => name === 'checkout.bpmn');
const basicAuth = { username: 'shop', password: 'a long password of the shop' };
const SLOW = { timeout: 90_000, interval: 500 };

it.skipIf(NATS_SERVER === undefined)('checkouts go on across a failover', { timeout: 240_000 }, async () => {
  const env = { CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic' };
  const cluster = await RunningCluster.start({ size: 3, partitionsCount: 3, env });
  onTestFinished(() => cluster.destroy());
  await expect
    .poll(
      async () => (await send(cluster.broker(0), 'POST', '/setup/user', { body: basicAuth })).status,
      SLOW,
    )
    .toBe(201);
  const clients = [0, 1, 2].map((nodeId) => {
    const { address, restAddress } = cluster.broker(nodeId);
    return new GrevyClient({ address, restAddress: `http://${restAddress}`, basicAuth, environment: {} });
  });
  onTestFinished(() => Promise.all(clients.map((client) => client.close())));
  const topology = await send(cluster.broker(0), 'GET', '/topology', {
    headers: { authorization: `Basic ${btoa(`${basicAuth.username}:${basicAuth.password}`)}` },
  });
  const lost = topology.body.brokers.find(({ partitions }) =>
    partitions.some(({ role }) => role === 'leader'),
  ).nodeId;
  const [writer, reader] = clients.filter((_client, nodeId) => nodeId !== lost);
  for (const client of [writer, reader]) await expect.poll(() => client.topology(), SLOW).toBeDefined();
  await writer.deployResource({ resources: [{ name: MODEL.name, content: Buffer.from(MODEL.text) }] });
  const wait = (processInstanceKey) =>
    reader.waitForNextStep({ processInstanceKey, fetchVariables: ['total'], requestTimeout: 600_000 });
  const complete = async (step, elementId) => {
    expect(step.userTasks).toMatchObject([{ elementId }]);
    await writer.userTasks.complete(step.userTasks[0]);
  };

  // given open waits on all partitions
  const keys: string[] = [];
  const open = [];
  for (let count = 0; count < 6; count++) {
    const { processInstanceKey } = await writer.createProcessInstance({ bpmnProcessId: 'checkout' });
    await complete(await wait(processInstanceKey), 'address');
    keys.push(processInstanceKey);
    open.push(wait(processInstanceKey));
  }

  // when a leader fails, and further waits begin before it has a successor
  await cluster.kill(lost, { withServer: true });
  const repeated = keys.map(wait);
  writer.openWorker({ type: 'quote', timeoutMs: 5_000, autoComplete: true, handler: () => ({ total: 42 }) });

  // then
  const steps = await Promise.all(open);
  expect(await Promise.all(repeated)).toEqual(steps);
  for (const [index, key] of keys.entries()) {
    await complete(steps[index], 'payment');
    await complete(await wait(key), 'confirm');
    expect(await wait(key)).toMatchObject({ status: 'COMPLETED', variables: { total: 42 } });
  }
});
