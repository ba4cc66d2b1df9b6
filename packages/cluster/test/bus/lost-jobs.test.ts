// Which jobs a gateway yields after it has lost a leader's pushes or its response to an activation.
import { leaderLost, makeKey } from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ClusterBus } from '../../src/bus/cluster-bus.js';
import { ClusterView } from '../../src/bus/cluster-view.js';
import { natsChannel } from '../../src/cluster-channel.js';
import { LEADER, sendHeartbeat } from '../mock-brokers.js';
import { MockNats } from '../mock-nats.js';

const [FIRST, SECOND] = [1, 2].map((counter) => makeKey(1, counter));
const JOB = { type: 'pay', deadline: 7, leaseToken: '', tenantId: '<default>' };
const settled = () => new Promise(setImmediate);

/** The leader of partition 1 is in the gateway's process. Its log says that both jobs were activated for the gateway. */
function gatewayWithLeader() {
  const [channel, runtime] = [natsChannel(new MockNats(), ''), new VirtualRuntime()];
  const bus = new ClusterBus({ view: new ClusterView(channel, runtime), runtime, nodeId: 0 });
  onTestFinished(() => bus.close());
  const record = { valueType: 'JOB_BATCH', value: { jobKeys: [FIRST, SECOND], jobs: [JOB, JOB] } };
  const yielded = [];
  const leader = {
    onJobsAvailable: vi.fn(),
    openJobStream: vi.fn(),
    submit({ intent, key, value, inquiresAfter }, respond) {
      if (intent === 'YIELD') yielded.push([key, value.deadline]);
      const isActivation = intent === 'ACTIVATE' && inquiresAfter === undefined;
      respond(isActivation ? leaderLost(1) : { kind: 'accepted', record });
    },
  };
  const leadsIn = (epoch: number) =>
    sendHeartbeat(channel, 0, { partitions: [{ ...LEADER, epoch, position: 5 }] });
  bus.joined(leader);
  leadsIn(1);
  return { bus, leader, leadsIn, yielded };
}

test('yields the pushed jobs that have not arrived, and takes none of them afterwards', async () => {
  const { bus, leader, leadsIn, yielded } = gatewayWithLeader();
  const worker = vi.fn(async () => true);
  bus.openJobStream({ jobType: 'pay' }, worker);
  const [[, push]] = leader.openJobStream.mock.calls;
  await push({ key: FIRST, job: JOB });

  leadsIn(2);
  await settled();
  await push({ key: SECOND, job: JOB });

  expect(yielded).toEqual([[SECOND, JOB.deadline]]);
  expect(worker.mock.calls).toEqual([[{ key: FIRST, job: JOB }]]);
});

test('yields the jobs of an activation whose response is lost, and lets its poll go on', async () => {
  const { bus, yielded } = gatewayWithLeader();

  const outcome = await bus.send({ partitionId: 1, valueType: 'JOB_BATCH', intent: 'ACTIVATE' }, 1000);
  await settled();

  expect(outcome).toEqual(leaderLost(1));
  expect(yielded).toEqual([FIRST, SECOND].map((key) => [key, JOB.deadline]));
});
