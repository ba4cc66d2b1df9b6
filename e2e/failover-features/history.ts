// The API /v2 in front of three brokers: every gateway knows all partitions, and history survives the loss of a leader.
import { expect, onTestFinished } from 'vitest';
import { leaderOf, topologyOf } from '@grevy/test-support/cluster/seen-topology';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { send } from '@grevy/test-support/rest/rest-calls';
import type { RunningServer } from '@grevy/test-support/server/running-server';
import { EVENTUALLY, PARTITIONS, type Feature } from './feature.js';

const INSTANCES = 9;
const DONE = { state: 'COMPLETED', operationsTotalCount: INSTANCES, operationsCompletedCount: INSTANCES };
const filter = { processDefinitionId: 'invoices' };

async function searchInstances(server: RunningServer, body: object) {
  const reply = await send(server, 'POST', '/process-instances/search', { body });
  expect(reply, JSON.stringify(reply.body)).toMatchObject({ status: 200 });
  return reply.body;
}

const operationAt = async (server: RunningServer, key: string) =>
  (await send(server, 'GET', `/batch-operations/${key}`)).body;

function callsTo({ address }: RunningServer): GatewayCalls {
  const calls = new GatewayCalls(address);
  onTestFinished(() => calls.close());
  return calls;
}

export const history: Feature = {
  name: 'searches, counts, exports and batch operations know the instances of all partitions',

  async before({ cluster, startGateway }) {
    const gateway = await startGateway({});
    const calls = callsTo(gateway);
    await expect.poll(async () => (await topologyOf(calls)).leaders.size, EVENTUALLY).toBe(PARTITIONS);
    const content = Buffer.from(chargeProcess('invoices'));
    await calls.call('DeployResource', { resources: [{ name: 'invoices.bpmn', content }] });
    const keys: string[] = [];
    for (let count = 0; count < INSTANCES; count += 1) {
      const body = { processDefinitionId: 'invoices', variables: { count } };
      const created = await send(gateway, 'POST', '/process-instances', { body });
      keys.push(String(created.body.processInstanceKey));
      // A request with the position of a command sees its effect, whether the gateway's broker leads or follows.
      const reader = cluster.broker(Math.floor(count / PARTITIONS) % 3);
      const last = await send(reader, 'GET', `/process-instances/${keys.at(-1)}`, {
        headers: { 'grevy-position': String(created.headers['grevy-position']) },
      });
      expect(last).toMatchObject({ status: 200, body: { state: 'ACTIVE' } });
    }

    const sort = [{ field: 'startDate', order: 'ASC' }];
    for (const server of [gateway, cluster.broker(0)]) {
      const seen: unknown[] = [];
      let page: object = { limit: 4 };
      while (seen.length < INSTANCES) {
        const { items, page: next } = await searchInstances(server, { filter, sort, page });
        expect(next.totalItems).toBe(INSTANCES);
        seen.push(...items.map((item) => item.processInstanceKey));
        page = { limit: 4, after: next.endCursor };
      }
      expect(new Set(seen)).toEqual(new Set(keys));
      expect(seen).toHaveLength(INSTANCES);
    }
    // The records for `grevy replay` contain the model, whichever broker has read them.
    const { body: lines } = await send(gateway, 'GET', `/grevy/process-instances/${keys[0]}/records`);
    expect(String(lines)).toContain(`"resource":"${content.toBase64()}"`);
    const health = await send(gateway, 'GET', '/grevy/health');
    expect(health.body).toMatchObject({
      partitions: [{ partitionId: 1 }, { partitionId: 2 }, { partitionId: 3 }],
    });

    const begun = await send(gateway, 'POST', '/process-instances/cancellation', { body: { filter } });
    const { batchOperationKey } = begun.body;
    await expect.poll(() => operationAt(gateway, batchOperationKey), EVENTUALLY).toMatchObject(DONE);
    return { gateway, batchOperationKey };
  },

  /** The other brokers know the cancelled instances, before and after partition 1 has a new leader. */
  async after({ survivor, lost }, { gateway, batchOperationKey }) {
    const endedAt = async (server: RunningServer) =>
      (await searchInstances(server, { filter: { ...filter, state: 'TERMINATED' } })).page.totalItems;
    for (const server of [gateway, survivor]) expect(await endedAt(server)).toBe(INSTANCES);

    const calls = callsTo(gateway);
    await expect.poll(async () => leaderOf(await topologyOf(calls), 1), EVENTUALLY).not.toBe(lost);
    for (const server of [gateway, survivor]) {
      expect(await endedAt(server)).toBe(INSTANCES);
      expect(await operationAt(server, batchOperationKey)).toMatchObject(DONE);
      const exported = await send(server, 'POST', '/grevy/history/export/instances', {
        body: { filter, variableNames: ['count'] },
      });
      const counts = String(exported.body).match(/\d+(?=\r\n)/g);
      expect(counts?.map(Number).sort()).toEqual([...Array(INSTANCES).keys()]);
      // A new operation waits for the position of the new leader, which its read model must reach without further commands.
      const resolve = async () =>
        (await send(server, 'POST', '/process-instances/incident-resolution', { body: { filter } })).status;
      await expect.poll(resolve, EVENTUALLY).toBe(200);
    }
  },
};
