// Which broker gets a request to `/actuator/cluster`. A query may be repeated elsewhere, but a change is sent once.
import { ConfigurationFile } from '@grevy/broker';
import { ClusterError } from '@grevy/cluster/errors';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { initialConfiguration, refusal } from '@grevy/scaling';
import { expect, it, onTestFinished, vi } from 'vitest';
import { BrokerScaling } from '../src/scaling/broker-scaling.js';
import { ScalingClient } from '../src/scaling/scaling-client.js';

/** Broker 2 leads partition 1, and broker 1 follows it. Without `ownId`, the client is that of a standalone gateway. */
function clientOf({ ownId, down = [] }) {
  const sent = [];
  const respond = (nodeId, request) => (sent.push([nodeId, request]), { nodeId });
  const requests = {
    nodeId: ownId,
    partitions: [{ nodeIds: [2, 1] }],
    async ask(nodeId, { request }) {
      const answer = respond(nodeId, request);
      if (down.includes(nodeId)) throw new ClusterError('UNAVAILABLE', `Broker ${nodeId} is silent.`);
      return { kind: 'answer', answer };
    },
  };
  const bus = { topology: () => ({ brokers: [0, 1, 2].map((nodeId) => ({ nodeId, partitions: [] })) }) };
  const own = ownId === undefined ? undefined : { respond: async (request) => respond('own', request) };
  return { sent, client: new ScalingClient({ bus, requests, own }) };
}

it.each([
  [{}, [2], { nodeId: 2 }],
  [{ down: [2] }, [2, 1], { nodeId: 1 }],
  [{ down: [2, 1] }, [2, 1, 0], { nodeId: 0 }],
  [{ down: [2, 1, 0] }, [2, 1, 0], refusal('timed-out', 'Broker 0 is silent. Repeat the request.')],
  [{ ownId: 0 }, [2], { nodeId: 2 }],
  [{ ownId: 0, down: [2] }, [2, 'own'], { nodeId: 'own' }],
  [{ ownId: 2 }, ['own'], { nodeId: 'own' }],
])('given %j, the status is requested from %j', async (given, nodeIds, response) => {
  const { client, sent } = clientOf(given);
  expect(await client.status()).toEqual(response);
  expect(sent).toEqual(nodeIds.map((nodeId) => [nodeId, { operation: 'status' }]));
});

it.each([
  ['change', [{ partitionCount: 4 }, true], { request: { partitionCount: 4 }, isDryRun: true }],
  ['cancel', [7], { changeId: 7 }],
  ['purge', [false], { isDryRun: false }],
])(
  'sends a %s to the coordinator alone, and says that its outcome is unknown',
  async (operation, given, fields) => {
    const { client, sent } = clientOf({ ownId: 0, down: [2] });
    expect(await client[operation](...given)).toEqual(
      refusal(
        'timed-out',
        'Broker 2 is silent. GET /actuator/cluster shows whether the request was accepted.',
      ),
    );
    expect(sent).toEqual([[2, { operation, ...fields }]]);
  },
);

it('lists no changes on a standalone gateway of a cluster that has had none', async () => {
  expect(await clientOf({}).client.changes()).toEqual({ changes: [] });
});

it('has no status and no changes on a gateway that knows no broker', async () => {
  const client = new ScalingClient({ bus: { topology() {} }, requests: {} });
  const unavailable = refusal('unavailable', expect.stringContaining('No broker is reachable'));
  expect([await client.status(), await client.changes(), await client.lastChangeId()]).toEqual([
    unavailable,
    unavailable,
    -1,
  ]);
});

it('keeps the highest ID of a last change while brokers are behind, fail or hang', async () => {
  const answer = (changeId: number) => async () => ({ kind: 'answer', answer: { changeId } });
  const outcomes = [answer(5), answer(4), () => Promise.reject(new Error('Lost')), answer(6)];
  const requests = {
    partitions: [{ nodeIds: [0] }],
    ask: () => outcomes.shift()?.() ?? new Promise(() => {}),
  };
  const client = new ScalingClient({ bus: { topology() {} }, requests });
  for (const expected of [5, 5, 5, 6]) expect(await client.lastChangeId()).toBe(expected);

  const after = vi.spyOn(SYSTEM_RUNTIME, 'after').mockImplementation((_, timeOut) => timeOut());
  const hanging = client.lastChangeId();
  after.mockRestore();
  expect(await hanging).toBe(6);
});

it('lists the changes that its own broker has seen end, although only the last one is stored', async () => {
  const first = initialConfiguration('c', { clusterSize: 1, partitionsCount: 1, replicationFactor: 1 });
  const file = await ConfigurationFile.open(undefined, first);
  const bus = { topology() {} };
  const own = new BrokerScaling({ broker: { bus, configuration: file, configurationStore: file } });
  onTestFinished(() => own.close());
  const client = new ScalingClient({ bus, own });
  expect([await client.changes(), await client.lastChangeId()]).toEqual([{ changes: [] }, -1]);

  for (const id of [1, 2]) {
    const lastChange = { id, status: 'COMPLETED', startedAt: 0, completedAt: 0 };
    await file.write({ ...first, version: first.version + id, lastChange });
  }

  expect((await client.changes()).changes.map(({ id }) => id)).toEqual([1, 2]);
  expect(await client.lastChangeId()).toBe(2);
});
