// The first administrator of a cluster with sign-in. The features that use this user have to be listed after this one.
import { expect } from 'vitest';
import type { RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { send } from '@grevy/test-support/rest/rest-calls';
import { EVENTUALLY, type Feature } from './feature.js';

export const ADMIN = { username: 'shop', password: 'a long password of the shop' };
export const ADMIN_HEADERS = { authorization: `Basic ${btoa(`${ADMIN.username}:${ADMIN.password}`)}` };

async function expectSignIn(cluster: RunningCluster): Promise<void> {
  for (const broker of cluster.running.map((nodeId) => cluster.broker(nodeId))) {
    const status = async () => (await send(broker, 'GET', '/topology', { headers: ADMIN_HEADERS })).status;
    await expect.poll(status, EVENTUALLY).toBe(200);
  }
}

export const administrator: Feature = {
  name: 'the first administrator signs in at every broker',
  settings: {
    CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic',
    CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED: 'true',
    // The notifications give the brokers a public address, so a request from this machine might have passed a proxy.
    GREVY_SECURITY_ALLOWREMOTESETUP: 'true',
  },

  async before({ cluster }) {
    const setUp = async () => (await send(cluster.broker(0), 'POST', '/setup/user', { body: ADMIN })).status;
    await expect.poll(setUp, EVENTUALLY).toBe(201);
    await expectSignIn(cluster);
  },

  after: ({ cluster }) => expectSignIn(cluster),
};
