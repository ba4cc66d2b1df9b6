// The checkout of the manual, with sign-in: commands go to one gateway, waits to another, and a leader fails in between.
import { GrevyClient } from '@grevy/client';
import { afterAll, expect, onTestFinished } from 'vitest';
import { examplesOf } from '@grevy/test-support/repository/pages';
import { ADMIN } from './administrator.js';
import { EVENTUALLY, REQUEST_TIMEOUT_MS, type Feature } from './feature.js';

const MODEL = examplesOf('docs/guides/user-tasks.md').find(({ name }) => name === 'checkout.bpmn');

/** The index of a client is the node id of its broker. */
const clients: GrevyClient[] = [];
afterAll(() => Promise.all(clients.map((client) => client.close())));

const wait = (reader: GrevyClient, processInstanceKey: string) =>
  reader.waitForNextStep({ processInstanceKey, fetchVariables: ['total'], requestTimeout: 600_000 });

async function complete(writer: GrevyClient, step, elementId: string): Promise<void> {
  expect(step.userTasks).toMatchObject([{ elementId }]);
  await writer.userTasks.complete(step.userTasks[0]);
}

export const nextStep: Feature = {
  name: 'waits for the next step of a checkout stay open',

  async before({ cluster }) {
    for (const nodeId of cluster.running) {
      const { address, restAddress } = cluster.broker(nodeId);
      clients.push(
        new GrevyClient({
          address,
          restAddress: `http://${restAddress}`,
          basicAuth: ADMIN,
          requestTimeoutMs: REQUEST_TIMEOUT_MS,
          environment: {},
        }),
      );
      await expect.poll(() => clients[nodeId].topology(), EVENTUALLY).toBeDefined();
    }
    await clients[0].deployResource({ resources: [{ name: MODEL.name, content: Buffer.from(MODEL.text) }] });
  },

  /** Opens waits on all partitions. */
  async atKill({ lost }) {
    const [writer, reader] = clients.filter((_client, nodeId) => nodeId !== lost);
    const keys: string[] = [];
    const open = [];
    for (let count = 0; count < 6; count++) {
      const { processInstanceKey } = await writer.createProcessInstance({ bpmnProcessId: 'checkout' });
      await complete(writer, await wait(reader, processInstanceKey), 'address');
      keys.push(processInstanceKey);
      open.push(wait(reader, processInstanceKey));
    }
    return { writer, reader, keys, open };
  },

  async after(_context, { writer, reader, keys, open }) {
    // when further waits begin before the leader has a successor
    const repeated = keys.map((key) => wait(reader, key));
    const worker = writer.openWorker({
      type: 'quote',
      timeoutMs: 5_000,
      autoComplete: true,
      handler: () => ({ total: 42 }),
    });
    onTestFinished(() => worker.close());

    // then
    const steps = await Promise.all(open);
    expect(await Promise.all(repeated)).toEqual(steps);
    for (const [index, key] of keys.entries()) {
      await complete(writer, steps[index], 'payment');
      await complete(writer, await wait(reader, key), 'confirm');
      expect(await wait(reader, key)).toMatchObject({ status: 'COMPLETED', variables: { total: 42 } });
    }
  },
};
