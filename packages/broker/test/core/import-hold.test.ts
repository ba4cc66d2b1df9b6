// While a partition is on hold nothing is due, under whichever leader. Afterwards overdue timers fire, oldest first (spec 37 §4).
import { asItems, NO_KEY, partitionOfKey } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { exportedState } from '@grevy/test-support/engine/moved-state';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { ReplicatedCluster } from './replicated-cluster.js';

const HOUR_MS = 3_600_000;
const FILE = {
  resourceName: 'wait.bpmn',
  resource: Buffer.from(
    modelToXml(
      'process wait\n  start: startEvent\n  timer: intermediateCatchEvent timeDuration="=delay"\n  f1: start -> timer',
    ),
  ),
};
const DELAYS = ['PT30M', 'PT10M', 'PT20M'];

const firedDueDates = (cluster: ReplicatedCluster) =>
  cluster
    .partition(2)
    .records.flatMap(({ valueType, intent, value }) =>
      valueType === 'TIMER' && intent === 'TRIGGERED' ? [value.dueDate] : [],
    );

function startTimers(cluster: TestCluster | ReplicatedCluster): void {
  cluster.partition(1).deploy([FILE]);
  cluster.deliver();
  for (const delay of DELAYS) cluster.partition(2).create('wait', JSON.stringify({ delay }));
}

function expectHoldUntil(cluster: ReplicatedCluster, ending: 'RELEASE' | 'LIFT'): void {
  cluster.advance(HOUR_MS);
  for (const partition of cluster.partitions) partition.loseLeader();
  cluster.advance(HOUR_MS);
  expect(firedDueDates(cluster)).toEqual([]);
  expect(cluster.partition(2).create('wait').reason).toContain('on hold');

  cluster.partition(1).send('IMPORT', ending, NO_KEY, {});
  cluster.pass(1_000);
  const dueDates = firedDueDates(cluster);
  expect([dueDates.length, dueDates]).toEqual([DELAYS.length, dueDates.toSorted()]);
  expect(cluster.partitions.flatMap(({ differences }) => differences)).toEqual([]);
}

it('holds imported timers until the release', () => {
  const source = new TestCluster(2);
  startTimers(source);
  const { highestCounter, resources, hierarchies } = exportedState(source);
  const cluster = new ReplicatedCluster(2, (below) => below - 1);
  const send = (partitionId: number, intent, value: object) => {
    cluster.partition(partitionId).send('IMPORT', intent, NO_KEY, { bundleId: 'bundle', ...value });
    cluster.deliver();
  };
  send(1, 'BEGIN', { highestCounter });
  send(1, 'RESOURCE', { resources: asItems(resources) });
  for (const { rootKey, entries } of hierarchies)
    send(partitionOfKey(rootKey), 'INSTANCE', { rootKey, entries: asItems(entries) });
  expectHoldUntil(cluster, 'RELEASE');
});

it('holds running timers for an export until the hold is lifted', () => {
  const cluster = new ReplicatedCluster(2, (below) => below - 1);
  startTimers(cluster);
  cluster.partition(1).send('IMPORT', 'HOLD', NO_KEY, {});
  cluster.deliver();
  expectHoldUntil(cluster, 'LIFT');
});
