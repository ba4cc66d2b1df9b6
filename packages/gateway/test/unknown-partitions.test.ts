// Whether a command for a partition outside the topology is worth a retry.
import { expect, test } from 'vitest';
import { mayExist, Partitions } from '../src/routing/partitions.js';

const brokers = [{ partitions: [{ partitionId: 1, leader: true }] }];

test.each([
  ['is settled', { brokers }, []],
  ['has no leader of partition 1', { brokers: [] }, [3, 255]],
  ['is getting more partitions', { brokers, routing: { requestPartitionCount: 1 } }, [3, 255]],
])('in a cluster that %s', (_, topology, possible) => {
  const table = new Partitions({ topology: () => ({ partitionsCount: 2, ...topology }) }).current();

  expect([-1, 0, 3, 255, 256].filter((id) => mayExist(id, table))).toEqual(possible);
});
