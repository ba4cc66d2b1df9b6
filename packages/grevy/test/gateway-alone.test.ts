// A gateway without a broker beside it: the broker is at the other end of a channel.
import { MessageChannel } from 'node:worker_threads';
import { Broker, threadChannel } from '@grevy/broker';
import { RemoteBus, startGateway } from '@grevy/gateway';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { afterEach, expect, it } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';

const quiet = () => undefined;
const ending: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ending.splice(0).reverse()) await end();
});

async function givenGatewayAlone() {
  const broker = await Broker.start({
    dataDirectory: undefined,
    version: '8.3.13',
    advertisedHost: 'localhost',
    advertisedPort: 26501,
    exporters: [],
    logger: { debug: quiet, info: quiet, warn: quiet, error: console.error },
  });
  const { port1, port2 } = new MessageChannel();
  broker.serve(threadChannel(port1));
  const bus = new RemoteBus(threadChannel(port2), SYSTEM_RUNTIME);
  const gateway = await startGateway({ host: '127.0.0.1', port: 0, bus });
  const calls = new GatewayCalls(`127.0.0.1:${gateway.address.port}`);
  ending.push(
    () => broker.close(),
    () => port1.close(),
    () => gateway.close(0),
    () => calls.close(),
  );
  return { broker, calls, brokerEnd: port1 };
}

const CREATE = { bpmnProcessId: 'orders', version: -1, variables: '{"amount":3}' };

it('deploys, creates and completes; polls hear of new jobs', async () => {
  const { calls } = await givenGatewayAlone();
  const content = Buffer.from(chargeProcess('orders'));
  const poll = calls.collect('ActivateJobs', {
    type: 'orders',
    worker: 'w',
    timeout: 60_000,
    maxJobsToActivate: 1,
    requestTimeout: 30_000,
  });

  await calls.call('DeployResource', { resources: [{ name: 'orders.bpmn', content }] });
  const instance = await calls.call('CreateProcessInstance', CREATE);
  const [answer] = await poll;

  expect(answer).toMatchObject({
    jobs: [{ processInstanceKey: instance['processInstanceKey'], variables: '{"amount":3}' }],
  });
});

it(
  'says that it knows no broker when the channel has closed, and the broker keeps nothing of it',
  { tags: 'long' },
  async () => {
    const { broker, calls, brokerEnd } = await givenGatewayAlone();
    expect(await calls.call('Topology', {})).toMatchObject({ clusterSize: 1 });

    brokerEnd.close();

    await expect
      .poll(() => calls.call('CreateProcessInstance', CREATE).catch(String))
      .toContain('UNAVAILABLE');
    expect(broker.jobStreams.count).toBe(0);
  },
);
