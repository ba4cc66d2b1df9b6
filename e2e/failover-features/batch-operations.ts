// Batch operations and deletions are on the log: a broker that was down, or a new leader, knows what the others know.
import { GrevyClient } from '@grevy/client';
import { expect, onTestFinished } from 'vitest';
import { deployWork, startWork } from '@grevy/test-support/clients/work-process';
import { send } from '@grevy/test-support/rest/rest-calls';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { EVENTUALLY, REQUEST_TIMEOUT_MS, type Feature } from './feature.js';

/** A partition executes at most 1,000 items a second, so its third of the instances leaves two seconds for the kill. */
const INSTANCES = 6000;
const OWN = { processDefinitionId: 'shipment' };

const post = (server, path: string, body = {}) => send(server, 'POST', path, { body });
const search = async (server, filter: object) => {
  const query = {
    filter: { ...OWN, ...filter },
    sort: [{ field: 'processInstanceKey' }],
    page: { limit: 1 },
  };
  return (await post(server, '/process-instances/search', query)).body;
};
const count = async (server, filter: object) => (await search(server, filter)).page?.totalItems;
const operation = async (server, key: string) => (await send(server, 'GET', `/batch-operations/${key}`)).body;

/** Repeats the request, because no operation is created while a partition is without a leader. */
async function start(server, kind: string): Promise<string> {
  let response;
  const status = async () =>
    (response = await post(server, `/process-instances/${kind}`, { filter: OWN })).status;
  await expect.poll(status, EVENTUALLY).toBe(200);
  return response.body.batchOperationKey;
}

export const batchOperations: Feature = {
  name: 'a cancelled operation stays cancelled, deleted history stays deleted, and a running operation goes on',

  async before({ cluster }) {
    const broker = cluster.broker(0);
    const client = new GrevyClient({
      address: broker.address,
      requestTimeoutMs: REQUEST_TIMEOUT_MS,
      environment: {},
    });
    onTestFinished(() => client.close());
    const startInstances = async (wanted: number) => {
      for (let left = wanted; left > 0; left -= 100) await startWork(client, 'shipment', Math.min(left, 100));
    };
    await deployWork(client, 'shipment');
    await startInstances(INSTANCES);

    // given an operation that is suspended, and is then cancelled while a broker is down
    const cancelled = await start(broker, 'cancellation');
    await post(broker, `/batch-operations/${cancelled}/suspension`);
    await cluster.stopBroker(2);
    const { status } = await post(broker, `/batch-operations/${cancelled}/cancellation`);
    // A very slow test may come after the end. The response has to be true either way.
    const endState = { 204: 'CANCELED', 409: 'COMPLETED' }[status];
    expect(endState).toBeDefined();
    const ended = (await operation(broker, cancelled)).operationsCompletedCount;
    expect(await count(broker, { state: 'ACTIVE' })).toBe(INSTANCES - ended);

    // and the instances that it has ended are deleted, and replaced so that the next operation has enough work
    const deletion = await start(broker, 'deletion');
    await expect
      .poll(() => operation(broker, deletion), EVENTUALLY)
      .toMatchObject({ state: 'COMPLETED', operationsCompletedCount: ended });
    await startInstances(ended);
    await cluster.startBroker(2);
    return { cancelled, endState, ended };
  },

  /** The response waits for the read model, and often comes after the last item. So the leader's metrics time the kill. */
  async atKill({ cluster, lost, survivor }, state) {
    const management = new ManagementCalls(cluster.broker(lost).managementAddress);
    const labels = { partition: '1', action: 'terminated', type: 'PROCESS' };
    const terminated = async () =>
      (await management.metric('zeebe_element_instance_events_total', labels)) ?? 0;
    const earlier = await terminated();
    const started = start(lost === 2 ? survivor : cluster.broker(2), 'cancellation');
    await expect.poll(terminated, { ...EVENTUALLY, interval: 5 }).toBeGreaterThan(earlier);
    return { ...state, started };
  },

  /** Every item is executed once, and both survivors show the same history. */
  async after({ cluster }, { cancelled, endState, ended, started }) {
    const afterKill = { endDate: { $gt: new Date().toISOString() } };
    const last = await started;
    for (const broker of cluster.running.map((nodeId) => cluster.broker(nodeId))) {
      await expect
        .poll(() => operation(broker, last), EVENTUALLY)
        .toMatchObject({
          state: 'COMPLETED',
          operationsTotalCount: INSTANCES,
          operationsCompletedCount: INSTANCES,
        });
      expect(await operation(broker, cancelled)).toMatchObject({
        state: endState,
        operationsCompletedCount: ended,
      });
      expect(await count(broker, {})).toBe(INSTANCES);
      expect(await count(broker, { state: 'TERMINATED' })).toBe(INSTANCES);
      const { items } = await search(broker, afterKill);
      expect(
        items.map(({ processInstanceKey }) => BigInt(processInstanceKey) >> 51n),
        'The lost leader has to leave items of partition 1 to its successor.',
      ).toEqual([1n]);
    }
  },
};
