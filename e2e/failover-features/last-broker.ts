// A second broker is lost, and the last one is told to stop. No feature can use the cluster afterwards.
import { setTimeout as delay } from 'node:timers/promises';
import { expect } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { PARTITIONS, type Feature } from './feature.js';

export const lastBroker: Feature = {
  name: 'the last broker stops in good order, although it has work that no majority confirms',

  async before() {},

  async after({ cluster, survivor }) {
    expect((await deployed(survivor, chargeProcess('unconfirmed'))).status).toBe(200);
    const [next, last] = cluster.running;
    await cluster.kill(next, { withServer: true });
    const body = { processDefinitionId: 'unconfirmed' };
    const unanswered = Array.from({ length: 3 * PARTITIONS }, () =>
      send(cluster.broker(last), 'POST', '/process-instances', { body }).catch(String),
    );
    await delay(1000);

    expect(await cluster.stopBroker(last)).toBe(0);
    await Promise.all(unanswered);
  },
};
