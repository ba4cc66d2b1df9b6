/** Which stalled partitions make a process unready. Broker 0 leads partition 1 and has no replica of partition 2. */
import { expect, test } from 'vitest';
import { partitionStalls } from '../../src/bus/partition-stalls.js';

test.each([
  ['is lost for everybody', { links: ['gateway'], heardPartitions: [1] }, false],
  ['has a leader that the broker hears', { links: ['gateway'], heardPartitions: [1, 2] }, true],
])('decides on readiness when partition 2 %s', (_, fitness, affectsReadiness) => {
  const view = {
    topology: { partitionsCount: 2 },
    leaders: new Map([[1, { nodeId: 0, epoch: 1 }]]),
    heartbeats: [{ nodeId: 0, member: 'broker', fitness, partitions: [{ partitionId: 1, role: 'leader' }] }],
  };

  expect(partitionStalls(view, 'gateway')).toMatchObject([{ subject: 'Partition 2', affectsReadiness }]);
});

test.each([
  ['gateway', 2, 'its leader, broker 0, cannot commit', false],
  ['gateway', 1, 'cannot commit', true],
  ['m0', 2, 'cannot commit', true],
  ['m1', 2, 'cannot commit', false],
  ['stranger', 2, 'check the network', true],
])(
  '%s sees that the first of %i partitions has stalled: %s; unready: %s',
  (member, requestPartitionCount, reason, affectsReadiness) => {
    const view = {
      topology: { partitionsCount: 3, routing: { requestPartitionCount } },
      leaders: new Map([0, 1].map((nodeId) => [nodeId + 1, { nodeId }])),
      heartbeats: [
        {
          nodeId: 0,
          member: 'm0',
          fitness: { links: ['gateway', 'm0', 'm1'] },
          partitions: [{ partitionId: 1, isStalled: true }],
        },
        { nodeId: 1, member: 'm1', partitions: [{ partitionId: 2 }] },
      ],
    };

    expect(partitionStalls(view, member)).toEqual([
      { subject: 'Partition 1', reason: expect.stringContaining(reason), affectsReadiness },
    ]);
  },
);

test('a process that hears no broker is not ready', () => {
  expect(partitionStalls({ leaders: new Map(), heartbeats: [] }, 'gateway')).toMatchObject([
    { affectsReadiness: true, reason: expect.stringMatching(/^reaches no broker.*GREVY_CLUSTER_SECRET/) },
  ]);
});
