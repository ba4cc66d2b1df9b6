// Responses that are changed for the versions of the Java client that cannot read them.
import { expect, it } from 'vitest';
import { readableTo } from '../src/http/java-clients.js';

it.each([
  ['camunda-client-java/8.8.14', undefined, '-1'],
  ['camunda-client-java/8.9.0', { resourceKey: '7' }, '-1'],
  ['camunda-client-java/8.10.7', { resourceKey: '7' }, '-1'],
  ['curl/8.10.1', { resourceKey: '7' }, null],
  [undefined, { resourceKey: '7' }, null],
])('gives %s what it can read', (userAgent, deletion, processInstanceKey) => {
  const responseAt = (path, response) => readableTo(userAgent, { path }, response);
  expect(responseAt('/resources/{resourceKey}/deletion', { resourceKey: '7' })).toEqual(deletion);
  expect(responseAt('/decision-instances/search', { items: [{ processInstanceKey: null }] })).toMatchObject({
    items: [{ processInstanceKey }],
  });
});

it('gives clients up to 8.7 only the fields of the topology that they know', () => {
  const known = { clusterSize: 1, brokers: [{ nodeId: 0, partitions: [{ partitionId: 1 }] }] };
  const brokers = [{ nodeId: 0, brokerId: '0', partitions: [{ partitionId: 1, state: 'active' }] }];
  const topology = { clusterSize: 1, clusterId: 'a', brokers };
  const readBy = (userAgent) => readableTo(userAgent, { path: '/topology' }, topology);

  expect(readBy('zeebe-client-java/8.7.15')).toEqual(known);
  expect(readBy('camunda-client-java/8.8.14')).toEqual(topology);
});
