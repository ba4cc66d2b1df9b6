/**
 * Defines the invariants of a cluster's configuration. Some must hold for every version, and others for the step from one version
 * to the next.
 */
import { brokerOf, electableBrokers, partitionOf, type ClusterConfiguration } from '@grevy/scaling';

/**
 * Returns the name of the first invariant that a new configuration breaks, or undefined if all hold.
 * @param fewestReplicas the minimum number of replicas that must be eligible to lead each partition
 */
export function brokenInvariant(
  before: ClusterConfiguration,
  after: ClusterConfiguration,
  fewestReplicas: number,
): string | undefined {
  const { partitions, routing, brokers, lastChange } = after;
  const activeCount = partitions.filter(({ state }) => state === 'ACTIVE').length;
  const invariants: readonly (readonly [string, boolean])[] = [
    ['partitions are numbered from 1', partitions.every(({ id }, index) => id === index + 1)],
    ['no partition is lost', partitions.length >= before.partitions.length],
    ['no two servers have one name', new Set(brokers.map((each) => each.serverName)).size === brokers.length],
    [
      'messages keep their partitions',
      routing.messagePartitionCount === before.routing.messagePartitionCount,
    ],
    ['instances go to active partitions only', routing.requestPartitionCount <= activeCount],
    ['routing never shrinks', routing.requestPartitionCount >= before.routing.requestPartitionCount],
    ['change ids never go down', (lastChange?.id ?? 0) >= (before.lastChange?.id ?? 0)],
    ...partitions
      .filter(({ state }) => state === 'ACTIVE')
      .flatMap((partition): (readonly [string, boolean])[] => {
        const { id, replicas, placement } = partition;
        const holders = replicas.map(({ brokerId }) => brokerId);
        const earlier = partitionOf(before, id)?.placement ?? placement;
        const keepsTag = earlier.tag === placement.tag;
        return [
          [
            `partition ${id} has enough active replicas`,
            electableBrokers(partition).length >= fewestReplicas,
          ],
          [`partition ${id} has enough stream replicas`, placement.brokerIds.length >= fewestReplicas],
          [`partition ${id} has one replica on a broker`, new Set(holders).size === holders.length],
          [`the brokers of partition ${id} are members`, holders.every((each) => brokerOf(after, each))],
          [
            `the streams of partition ${id} are beside replicas`,
            placement.brokerIds.every((each) => holders.includes(each)),
          ],
          [
            `the tag of partition ${id} keeps its brokers`,
            !keepsTag || earlier.brokerIds.join() === placement.brokerIds.join(),
          ],
        ];
      }),
  ];
  return invariants.find(([, holds]) => !holds)?.[0];
}
