// The lowest key of the configuration holds on every partition and replica, also after the setting is gone (ADR 76).
import { counterOfKey, NO_KEY } from '@grevy/protocol';
import { seededRandom } from '@grevy/runtime';
import { expect, it, onTestFinished } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { ReplicatedCluster } from './replicated-cluster.js';

const FLOOR = 2 ** 36 + 5;
const MODEL = {
  resourceName: 'one.bpmn',
  resource: Buffer.from(modelToXml('process one\n  start: startEvent')),
};

function clusterOf(lowestKeyCounter: number | undefined) {
  const random = seededRandom(1);
  const roll = (below: number) => Math.floor(random() * below);
  const cluster = new ReplicatedCluster(2, roll, undefined, undefined, { lowestKeyCounter });
  onTestFinished(() => expect(cluster.partitions.flatMap(({ differences }) => differences)).toEqual([]));
  return {
    cluster,
    /** The lowest and the highest counter among those of a new instance on each partition. */
    nextCounters() {
      cluster.partition(1).deploy([MODEL]);
      cluster.deliver();
      const counters = cluster.partitions.map((each) =>
        counterOfKey(each.create('one').record.value.processInstanceKey),
      );
      return { min: Math.min(...counters), max: Math.max(...counters) };
    },
    restartWith(counter: number | undefined) {
      cluster.settings = { lowestKeyCounter: counter };
      // The first new leader is the follower that has started with the earlier settings.
      for (const partition of [...cluster.partitions, ...cluster.partitions]) partition.loseLeader();
      cluster.deliver();
    },
  };
}

it('raises the keys of existing data, and never lowers them', () => {
  const { nextCounters, restartWith } = clusterOf(undefined);
  expect(nextCounters().max).toBeLessThan(100);
  restartWith(FLOOR);
  const raised = nextCounters();
  expect([raised.min, raised.max < FLOOR + 100]).toEqual([FLOOR + 1, true]);
  restartWith(1_000);
  expect(nextCounters().min).toBeGreaterThan(raised.min);
});

it('outlasts the setting on partitions that have issued no key, after a purge, and on added partitions', () => {
  const { cluster, nextCounters, restartWith } = clusterOf(FLOOR);
  cluster.deliver();
  restartWith(undefined);
  cluster.partition(1).send('PURGE', 'PURGE', NO_KEY, {});
  cluster.deliver();
  cluster.openPartitionsUpTo(3);
  cluster.partition(1).send('SCALE', 'SCALE_UP', NO_KEY, { partitionCount: 3 });
  cluster.deliver();
  expect(nextCounters().min).toBeGreaterThan(FLOOR);
});
