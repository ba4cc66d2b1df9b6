// The law of replies across a failover: requests are in flight at the kill, and further ones begin before there is a new leader.
import { setTimeout as sleep } from 'node:timers/promises';
import { GrevyClient } from '@grevy/client';
import { afterAll, expect, onTestFinished } from 'vitest';
import {
  changePlan,
  openPricing,
  REPLYING_RESOURCES,
  startReplying,
} from '@grevy/test-support/models/replying-processes';
import { ADMIN } from './administrator.js';
import { EVENTUALLY, REQUEST_TIMEOUT_MS, type Feature } from './feature.js';

const CASES = ['local-variables', 'shared-variables'].flatMap((id) =>
  ['a', 'b', 'c'].map((key) => [id, key]),
);

/** The index of a client is the node id of its broker. */
const clients: GrevyClient[] = [];
afterAll(() => Promise.all(clients.map((client) => client.close({ deadlineMs: 0 }))));

const requestAll = (client: GrevyClient, plans: readonly number[]) =>
  Promise.all(CASES.flatMap(([id, key]) => plans.map((plan) => changePlan(client, id, key, plan))));

export const replies: Feature = {
  name: 'each of many requests gets the reply to its own message',

  async before({ cluster }) {
    for (const nodeId of cluster.running) {
      const { address, restAddress } = cluster.broker(nodeId);
      const options = { basicAuth: ADMIN, requestTimeoutMs: REQUEST_TIMEOUT_MS, environment: {} };
      clients.push(new GrevyClient({ address, restAddress: `http://${restAddress}`, ...options }));
      await expect.poll(() => clients[nodeId].topology(), EVENTUALLY).toBeDefined();
    }
    await clients[0].deployResource({ resources: REPLYING_RESOURCES });
    const pricing = openPricing(clients[0], async () => {});
    const keys = [];
    for (const [id, key] of CASES) keys.push(await startReplying(clients[0], id, key));
    await pricing.close();
    return keys[0];
  },

  /** No worker is open, so the first requests wait for their replies at the kill, and the second are being sent. */
  async atKill({ lost }, processInstanceKey) {
    const [one, other] = clients.filter((_client, nodeId) => nodeId !== lost);
    const waiting = requestAll(one, [1, 2, 3]);
    const isWorkOpen = async () =>
      (await one.cases.get({ processInstanceKey })).waitingFor.some(({ reason }) => reason.kind === 'JOB');
    await expect.poll(isWorkOpen, EVENTUALLY).toBe(true);
    return { one, other, open: [waiting, requestAll(other, [4, 5, 6])] };
  },

  async after(_context, { one, other, open }) {
    const later = requestAll(one, [7, 8, 9]);
    let count = 0;
    onTestFinished(openPricing(other, () => sleep((count++ * 7) % 20)).close);

    expect(new Set((await Promise.all([...open, later])).flat())).toEqual(
      new Set(['COMPLETED', 'AMBIGUOUS']),
    );
  },
};
