// Partitions that are added end with the global state of the first one, whatever changes meanwhile (ADR 165).
// GREVY_RANDOM_RUNS sets how many seeds are tried.
import { NO_KEY, subscriptionPartition } from '@grevy/protocol';
import { seededRandom } from '@grevy/runtime';
import { expect, it } from 'vitest';
import { latestForm } from '../../../engine/src/state/latest-versions.js';
import { TABLE_SCOPES } from '../../../engine/src/state/table-scopes.js';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { ReplicatedCluster } from './replicated-cluster.js';

const RUNS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 2);
const LIFECYCLE = 'BATCH_OPERATION_LIFECYCLE_MANAGEMENT';
/** A page takes about three models. */
const MAX_BATCH_BYTES = 24_000;
/** They also have the numbers of deleted versions, or the key of a change that was a deletion. */
const WITH_TRACES_OF_DELETIONS = [
  'process-versions',
  'form-versions',
  'resource-versions',
  'cluster-variables-last-change',
];

const file = (resourceName, text) => ({ resourceName, resource: Buffer.from(text) });
const bpmn = (model) => file('model.bpmn', modelToXml(model));
const starting = (id, version) =>
  bpmn(`process ${id}
    plain: startEvent
    m: startEvent onMessage=${id}-${version}
    s: startEvent signal=${id}-${version}
    c: startEvent condition="=x = ${version}"
    t: startEvent timeDate=2999-01-01T00:00:00Z`);
const dmn = (version) =>
  file(
    'graph.dmn',
    `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="graph" name="G" namespace="urn:test">
      <decision id="one" name="One"><literalExpression id="l"><text>${version}</text></literalExpression></decision>
    </definitions>`,
  );
const json = (name, version) => file(name, JSON.stringify({ id: name, versionTag: `v${version}` }));
const WAITING = bpmn(`process waiting
  start: startEvent
  paid: intermediateCatchEvent onMessage=paid correlationKey="=id"
  alarm: intermediateCatchEvent signal=alarm
  f1: start -> paid
  f2: paid -> alarm`);

function clusterOf(partitionCount, seed = 1) {
  const random = seededRandom(seed);
  const roll = (below) => Math.floor(random() * below);
  const cluster = new ReplicatedCluster(partitionCount, roll, undefined, MAX_BATCH_BYTES);
  const first = cluster.partition(1);
  const scaleUp = (count) => {
    cluster.openPartitionsUpTo(count);
    return first.send('SCALE', 'SCALE_UP', NO_KEY, { partitionCount: count });
  };
  return { cluster, first, roll, scaleUp };
}

function globalStateOf({ state }) {
  const isCompared = (name) =>
    ['copied', 'derived'].includes(TABLE_SCOPES[name]) && !WITH_TRACES_OF_DELETIONS.includes(name);
  const valuesOf = ({ table }) => [...table.entries()].map(([, { value }]) => JSON.stringify(value)).sort();
  const { messageStartEventSubscriptions, signalSubscriptions, conditionalSubscriptions } = state;
  return {
    tables: [...state.tables.dump()].filter(([name]) => isCompared(name)),
    latest: [
      ...['a', 'b'].map((id) => state.latestProcess(id, '<default>')?.value.version),
      latestForm(state, 'a.form', '<default>')?.value.version,
    ],
    startEvents: [messageStartEventSubscriptions, signalSubscriptions, conditionalSubscriptions].map(
      valuesOf,
    ),
    listeners: state.globalListeners.all,
    clock: state.clock.value,
    featureLevel: state.featureLevel.current,
  };
}

function changeGlobalState(first, roll, version) {
  const { processDefinitions, decisionRequirements, forms, resources } = first.state;
  const deletable = [processDefinitions, decisionRequirements, forms, resources].flatMap((table) => [
    ...table.keys(),
  ]);
  const intent = ['CREATE', 'CREATE', 'UPDATE', 'DELETE'][roll(4)];
  const deploy = (...files) => expect(first.deploy(files)?.kind).not.toBe('rejected');
  const remove = () =>
    first.send('RESOURCE_DELETION', 'DELETE', NO_KEY, {
      resourceKey: deletable[roll(deletable.length)] ?? 1,
    });
  const changes = [
    () => deploy(starting('a', version)),
    () => deploy(starting('b', version), dmn(version)),
    () => deploy(starting('a', version), json('a.form', version), json('a.rpa', version)),
    remove,
    remove,
    () => first.send('CLUSTER_VARIABLE', intent, NO_KEY, { name: `v${roll(3)}`, value: String(version) }),
    () => first.send('GLOBAL_LISTENER', intent, NO_KEY, { id: `l${roll(2)}`, type: `t${version}` }),
    () => first.send('CLOCK', 'ADD', NO_KEY, { offset: 1 }),
  ];
  changes[roll(changes.length)]();
}

it.each(Array.from({ length: RUNS }, (_, index) => index + 1))(
  'copies the global state while it changes, links fail and leaders are lost (seed %i)',
  { tags: 'long' },
  (seed) => {
    const founded = 1 + (seed % 2);
    const { cluster, first, roll, scaleUp } = clusterOf(founded, seed);
    let version = 0;
    while (version < 16) changeGlobalState(first, roll, (version += 1));
    cluster.delaysOf = () => [[], [0], [500], [500], [0, 1000]][roll(5)];

    expect(scaleUp(founded + 2)).toMatchObject({ kind: 'accepted' });
    while (version < 36) {
      changeGlobalState(first, roll, (version += 1));
      if (roll(6) === 0) cluster.partition(1 + roll(founded + 2)).loseLeader();
      cluster.pass(1000);
    }
    cluster.heal();
    cluster.pass(60_000);

    expect(first.state.scaling.value.readyPartitionCount).toBe(founded + 2);
    expect(first.state.pendingDistributions.size).toBe(0);
    for (const added of cluster.partitions.slice(founded)) {
      expect(globalStateOf(added)).toEqual(globalStateOf(first));
      expect(added.state.timers.dueDates.earliest).toBeUndefined();
    }
    expect(cluster.partitions.flatMap(({ differences }) => differences)).toEqual([]);
  },
);

it('keeps messages on the first partitions, and sends signals to all, after two changes', () => {
  const { cluster, first, scaleUp } = clusterOf(2);
  first.deploy([WAITING]);
  for (const count of [3, 4]) {
    scaleUp(count);
    cluster.deliver();
  }
  const id = [...'abcdefgh'].find(
    (key) => subscriptionPartition(key, 2) === 2 && subscriptionPartition(key, 4) === 4,
  );
  const added = cluster.partition(4);
  added.create('waiting', JSON.stringify({ id }));
  const message = { name: 'paid', correlationKey: id, timeToLive: 60_000 };

  for (const wrong of [first, added]) {
    expect(() => wrong.send('MESSAGE', 'PUBLISH', NO_KEY, message)).toThrow('belongs to partition 2');
  }
  cluster.partition(2).send('MESSAGE', 'PUBLISH', NO_KEY, message);
  cluster.deliver();
  expect(added.state.signalSubscriptions.table.size).toBe(1);
  cluster.partition(3).send('SIGNAL', 'BROADCAST', NO_KEY, { signalName: 'alarm' });
  cluster.deliver();

  expect(added.state.elementInstances.size).toBe(0);
});

it('takes no instance, no purge and no second change before the copy is complete', () => {
  const { cluster, first, scaleUp } = clusterOf(1);
  first.deploy([WAITING]);
  scaleUp(2);

  expect(() => cluster.partition(2).create('waiting')).toThrow('Partition 2 is still being added');
  expect(first.send('PURGE', 'PURGE', NO_KEY, {}).reason).toContain('Partitions are being added');
  expect(scaleUp(3).reason).toContain('the change to 2 is still running');
  cluster.deliver();
  expect(scaleUp(2).reason).toContain('there are 2 already');
  expect(cluster.partition(2).create('waiting', '{"id":"a"}')).toMatchObject({ kind: 'accepted' });
});

it(
  'waits for a purge, tells the new partition of it, and includes that in the next one',
  { tags: 'long' },
  () => {
    const { cluster, first, scaleUp } = clusterOf(2);
    first.send('PURGE', 'PURGE', NO_KEY, {});
    expect(scaleUp(3).reason).toContain('the purge with change id 1 is still running');
    cluster.deliver();
    first.deploy([WAITING]);
    scaleUp(3);
    cluster.deliver();
    const { state } = cluster.partition(3);
    expect([state.purges.value.purgedId, state.processDefinitions.size]).toEqual([1, 1]);

    first.send('PURGE', 'PURGE', NO_KEY, {});
    cluster.deliver();

    expect([state.purges.value.purgedId, state.processDefinitions.size]).toEqual([2, 0]);
    expect(state.scaling.value.readyPartitionCount).toBe(3);
  },
);

it('completes a batch operation on the partitions that there were at its creation', () => {
  const { cluster, first, scaleUp } = clusterOf(2);
  const create = () =>
    first.send('BATCH_OPERATION_CREATION', 'CREATE', NO_KEY, {
      batchOperationType: 'CANCEL_PROCESS_INSTANCE',
    }).record.key;
  const before = create();
  scaleUp(3);
  const after = create();

  for (const key of [before, after]) first.send(LIFECYCLE, 'START', key, { batchOperationKey: key });
  cluster.pass(2000);

  const completions = (key) =>
    first.records.filter((record) => record.key === key && record.intent === 'PARTITION_COMPLETED').length;
  expect([before, after].map(completions)).toEqual([2, 3]);
  expect(cluster.partitions.map(({ state }) => state.batchOperations.table.size)).toEqual([0, 0, 0]);
});
