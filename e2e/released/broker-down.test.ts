// A gateway that starts while one of three brokers is down does not take that broker for an old one (ADR 107).
import { expect, it, onTestFinished } from 'vitest';
import { LATEST_FEATURE_LEVEL, PREVIOUS_RELEASE } from '@grevy/protocol';
import { releasedServer } from '@grevy/test-support/clients/toolchains';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-program';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { EVENTUALLY, startGateway, storedFeatureLevels } from './upgraded-cluster.js';

const RELEASE = await releasedServer();
const PAYMENTS = modelToXml(`process payments
  start: startEvent
  pay: serviceTask type=pay loop.sequential=true loop.inputCollection="=payees" loop.inputElement=payee
  f1: start -> pay`);

it.skipIf(RELEASE === undefined || NATS_SERVER === undefined).each([
  ['this version', undefined, LATEST_FEATURE_LEVEL],
  ['the previous release', RELEASE, PREVIOUS_RELEASE.featureLevel],
])('repairs and checks work with brokers of %s', async (_, firstEntry, announcedLevel) => {
  const cluster = await RunningCluster.start({ size: 3, partitionsCount: 1, firstEntry });
  onTestFinished(() => cluster.destroy());
  const broker = cluster.broker(0);
  await expect.poll(async () => (await deployed(broker, PAYMENTS)).status, EVENTUALLY).toBe(200);
  const start = { processDefinitionId: 'payments', variables: { payees: ['A', 'B'] } };
  const { processInstanceKey } = (await send(broker, 'POST', '/process-instances', { body: start })).body;
  await cluster.stopBroker(2);

  const gateway = await startGateway(cluster);

  const edits = [{ path: 'note', value: 'checked' }];
  const edit = () =>
    send(gateway, 'POST', `/grevy/element-instances/${processInstanceKey}/variable-edits`, {
      body: { edits },
    });
  await expect.poll(edit, EVENTUALLY).toMatchObject({ status: 200 });
  const unchecked = async () => (await send(gateway, 'GET', '/grevy/problems')).body.unchecked;
  await expect.poll(unchecked, EVENTUALLY).toEqual([]);
  expect(await storedFeatureLevels(cluster, [1])).toEqual([announcedLevel]);

  // Writing this list unchecked would pay A twice. Without a refresh, the rules of both versions reject it.
  const list = ['--variables', '{"payees":["B","A"]}', '--no-refresh-copies'];
  const setVariables = ['set-variables', processInstanceKey, ...list];
  const address = ['--rest-address', `http://${gateway.restAddress}`];
  const { exitCode, stderr } = await run('grevy', [...setVariables, ...address]);
  expect({ exitCode, stderr }).toEqual({ exitCode: 1, stderr: expect.stringMatching(/loop/) });
});
