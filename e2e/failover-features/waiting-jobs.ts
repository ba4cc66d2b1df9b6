// Process instances that wait for a job go on when their leader is lost.
import { expect, onTestFinished } from 'vitest';
import { leaderOf, topologyOf } from '@grevy/test-support/cluster/seen-topology';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { EVENTUALLY, PARTITIONS, type Feature } from './feature.js';

const INSTANCES = 6;

export const waitingJobs: Feature = {
  name: 'all instances that wait for a job end elsewhere',

  async before({ cluster }) {
    const calls = new GatewayCalls(cluster.broker(0).address);
    onTestFinished(() => calls.close());
    await expect.poll(async () => (await topologyOf(calls)).leaders.size, EVENTUALLY).toBe(PARTITIONS);
    const content = Buffer.from(chargeProcess('orders'));
    await calls.call('DeployResource', { resources: [{ name: 'orders.bpmn', content }] });
    const keys = new Set<unknown>();
    for (let count = 0; count < INSTANCES; count += 1) {
      const request = { bpmnProcessId: 'orders', version: -1, variables: '{}' };
      keys.add((await calls.callOnceDeployed('CreateProcessInstance', request))['processInstanceKey']);
    }
    return keys;
  },

  async after({ survivor, lost }, keys) {
    const calls = new GatewayCalls(survivor.address);
    onTestFinished(() => calls.close());
    const ended = new Set<unknown>();
    while (ended.size < INSTANCES) {
      const responses = await calls.collect('ActivateJobs', {
        type: 'orders',
        worker: 'after',
        timeout: 60_000,
        maxJobsToActivate: INSTANCES,
        requestTimeout: 20_000,
      });
      for (const { key, processInstanceKey } of responses.flatMap(({ jobs }) => jobs)) {
        await calls.call('CompleteJob', { jobKey: key, variables: '{}' });
        ended.add(processInstanceKey);
      }
    }
    expect(ended).toEqual(keys);
    expect(leaderOf(await topologyOf(calls), 1)).not.toBe(lost);
  },
};
