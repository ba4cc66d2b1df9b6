// The commands of an import: the hold, repetitions, parts, the release and the abort (spec 37 §3 and §4).
import {
  asItems,
  counterOfKey,
  entryDifferences,
  IMPORT_KEY_GAP,
  makeKey,
  NO_KEY,
  subscriptionPartition,
} from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { exportedState, importState, importSteps, sendImport } from '@grevy/test-support/engine/moved-state';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { ITEM_LOOP, WAITING_ORDER, WAITING_PAYMENT } from '@grevy/test-support/models/waiting-orders';
import { startImportDryRun } from '../src/index.js';

const file = (xml: string, resourceName = 'model.bpmn') => ({ resourceName, resource: Buffer.from(xml) });
const ORDER_FILES = [file(WAITING_ORDER, 'order.bpmn'), file(WAITING_PAYMENT, 'payment.bpmn')];
const IDS = ['a', 'b', 'c', 'd', 'e', 'f'];

function clusterWith(partitionCount: number, files, prepare: (cluster: TestCluster) => void) {
  const cluster = new TestCluster(partitionCount);
  cluster.partition(1).deploy(files);
  cluster.deliver();
  prepare(cluster);
  cluster.deliver();
  return cluster;
}

function publish(cluster: TestCluster, name: string, correlationKey: string, timeToLive = 0) {
  const partition = cluster.partition(subscriptionPartition(correlationKey, cluster.partitions.length));
  partition.send('MESSAGE', 'PUBLISH', NO_KEY, { name, correlationKey, timeToLive });
  cluster.deliver();
}

const ORDERS = exportedState(
  clusterWith(3, ORDER_FILES, (cluster) => {
    IDS.forEach((id, index) => cluster.partition((index % 3) + 1).create('order', JSON.stringify({ id })));
    publish(cluster, 'paid', 'later', 60_000);
  }),
);
const [FIRST] = ORDERS.hierarchies;

const holdsOf = ({ partitions }: TestCluster) => partitions.map(({ state }) => state.imports.status.hold);
const entriesOf = ({ resources, hierarchies, messages }) => [
  ...resources,
  ...hierarchies.flatMap(({ entries }) => entries),
  ...messages,
];
const paidCount = ({ journal }: TestCluster) =>
  journal.filter(({ intent, value }) => intent === 'ELEMENT_COMPLETED' && value.elementId === 'paid').length;

function begun(partitionCount = 3) {
  const cluster = new TestCluster(partitionCount);
  importState(cluster, { ...ORDERS, hierarchies: [], messages: [] });
  return cluster;
}

describe('the beginning', () => {
  it('raises the keys of every partition above those of the source, also after a restart', () => {
    const cluster = begun();
    sendImport(cluster, 1, 'RELEASE');
    for (const partition of cluster.partitions) {
      partition.restart();
      const { processInstanceKey } = partition.create('payment', '{"id":"x"}').record.value;
      expect(counterOfKey(processInstanceKey)).toBeGreaterThan(ORDERS.highestCounter + IMPORT_KEY_GAP);
    }
  });

  it('is rejected by a server that has had a definition, and by one that has another bundle', () => {
    const used = clusterWith(1, ORDER_FILES.slice(1), (cluster) => {
      cluster.partition(1).send('RESOURCE_DELETION', 'DELETE', NO_KEY, { resourceKey: makeKey(1, 1) });
    });
    expect(used.partition(1).state.processDefinitions.size).toBe(0);
    expect(sendImport(used, 1, 'BEGIN').outcome).toContain('Import into a new server');
    expect(sendImport(begun(), 1, 'BEGIN', { bundleId: 'other' }).outcome).toContain(
      "another bundle, 'bundle'",
    );
    expect(sendImport(begun(), 1, 'MESSAGE', { bundleId: 'other' }).outcome).toContain("that of 'bundle' is");
  });

  it('holds commands about instances, but not those about identities', () => {
    const first = begun().partition(1);
    expect(first.create('order').reason).toContain('on hold for an import');
    expect(first.deploy(ORDER_FILES).reason).toContain('on hold for an import');
    expect(first.send('ROLE', 'CREATE', NO_KEY, { roleId: 'clerk', name: 'Clerk' }).kind).toBe('accepted');
  });
});

describe('repeated commands', () => {
  it('change nothing, after a restart between the steps', { tags: 'long' }, () => {
    const count = importSteps(new TestCluster(3), ORDERS, 12).length;
    for (let done = 1; done <= count; done += 5) {
      const cluster = new TestCluster(3);
      for (const send of importSteps(cluster, ORDERS, 12).slice(0, done)) send();
      for (const id of [1, 2, 3]) cluster.restart(id);
      expect(importState(cluster, ORDERS, 12)).toEqual([]);
      expect(entryDifferences(entriesOf(ORDERS), entriesOf(exportedState(cluster)))).toEqual([]);
      expect(cluster.partitions.map(({ state }) => state.imports.status)).toMatchObject(
        Array(3).fill({ hold: 'IMPORT', resources: 2, hierarchies: 2, incompleteHierarchies: 0 }),
      );
    }
  });

  it('are rejected with other content', () => {
    const cluster = begun();
    importState(cluster, ORDERS);
    const [{ type, value }] = ORDERS.messages;
    const changed = {
      ...ORDERS,
      resources: [{ type: 'PROCESS', value: { ...ORDERS.resources[0].value, createdMs: 1 } }],
      hierarchies: [{ ...FIRST, entries: FIRST.entries.slice(1) }],
      messages: [{ type, value: { ...value, correlatedProcessIds: ['payment'] } }],
    };
    expect(importState(cluster, changed).map((finding) => finding.split(':')[0])).toEqual(
      Array(3).fill('conflicting-content'),
    );
  });
});

describe('a hierarchy in parts', () => {
  const part = (cluster: TestCluster, number: number, entries) =>
    sendImport(cluster, 1, 'INSTANCE', {
      rootKey: FIRST.rootKey,
      part: number,
      partCount: 3,
      entries: asItems(entries),
    });

  it('does not exist before its last part, and keeps the import from being released', () => {
    const cluster = begun();
    const { state } = cluster.partition(1);
    expect(part(cluster, 1, FIRST.entries.slice(0, 5)).outcome).toBe('PART_STORED');
    expect(part(cluster, 2, FIRST.entries.slice(5, 9)).outcome).toBe('PART_STORED');
    expect(state.elementInstances.size).toBe(0);
    expect(sendImport(cluster, 1, 'RELEASE').outcome).toContain('lacks some of its parts');
    expect(part(cluster, 3, FIRST.entries.slice(9)).outcome).toBe('INSTANCE_IMPORTED');
    expect([state.elementInstances.has(FIRST.rootKey), state.imports.parts.size]).toEqual([true, 0]);
  });

  it('leaves nothing behind if a part is missing', () => {
    const cluster = begun();
    part(cluster, 1, FIRST.entries.slice(0, 5));
    expect(part(cluster, 3, FIRST.entries.slice(9)).findings).toMatchObject([{ kind: 'missing-part' }]);
    expect(sendImport(cluster, 1, 'RELEASE').outcome).toBe('PREPARING');
  });
});

describe('the release', () => {
  it.each([3, 5])('opens each subscription where %i partitions route its message', (partitionCount) => {
    const cluster = begun(partitionCount);
    expect(importState(cluster, ORDERS)).toEqual([]);
    sendImport(cluster, 1, 'RELEASE');
    expect(paidCount(cluster)).toBe(0);
    for (const id of IDS) publish(cluster, 'paid', id);
    cluster.partition(2).create('payment', '{"id":"later"}');
    cluster.deliver();
    expect(paidCount(cluster)).toBe(IDS.length + 1);
  });

  it('ends on no partition before all are prepared, and on all in spite of lost commands and restarts', () => {
    const cluster = begun();
    importState(cluster, ORDERS);
    cluster.hold();
    sendImport(cluster, 1, 'RELEASE');
    expect(sendImport(cluster, 1, 'ABORT').outcome).toContain('being released');
    for (let round = 1; holdsOf(cluster).some((hold) => hold !== 'NONE'); round += 1) {
      expect(round).toBeLessThan(100);
      if (holdsOf(cluster).includes('NONE'))
        expect(cluster.partitions.every(({ state }) => state.imports.status.isPrepared)).toBe(true);
      if (round % 3 === 0) {
        cluster.lose();
        cluster.hold();
        cluster.restart((round % 2) + 1);
      }
      for (let cycle = 0; cycle < 3; cycle += 1) cluster.repeatDistributions();
      cluster.deliverOnce();
    }
    cluster.release();
    expect(
      cluster.partitions.reduce((sum, { state }) => sum + state.messageSubscriptions.table.size, 0),
    ).toBe(IDS.length);
    expect(sendImport(cluster, 1, 'RELEASE').outcome).toBe('REPEATED');
    expect(sendImport(cluster, 1, 'ABORT').outcome).toContain('has been released');
  });
});

it('aborts an import, keeps identity data, and then takes another model under the same key', () => {
  const cluster = begun();
  importState(cluster, ORDERS);
  cluster.partition(1).send('GROUP', 'CREATE', NO_KEY, { groupId: 'clerks', name: 'Clerks' });
  expect(sendImport(cluster, 1, 'ABORT').outcome).toBe('ABORTED');
  expect([holdsOf(cluster), entriesOf(exportedState(cluster))]).toEqual([['NONE', 'NONE', 'NONE'], []]);
  expect(
    cluster.partition(1).send('GROUP', 'CREATE', NO_KEY, { groupId: 'clerks', name: 'Clerks' }).rejectionType,
  ).toBe('ALREADY_EXISTS');

  const other = clusterWith(3, [file(ITEM_LOOP)], (source) =>
    source.partition(2).create('items', '{"items":[1]}'),
  );
  expect(importState(cluster, exportedState(other))).toEqual([]);
});

it('takes the versions of a process in any order, lets only the latest one start instances, and continues their numbers', () => {
  const version = (name: string) => file(modelToXml(`process p\n  start: startEvent onMessage=${name}`));
  const moved = exportedState(
    clusterWith(1, [version('one')], (source) => {
      source.partition(1).deploy([version('two')]);
      const [{ processDefinitionKey }] = source.partition(1).deploy([version('three')]).record
        .value.processesMetadata;
      source.partition(1).send('RESOURCE_DELETION', 'DELETE', NO_KEY, { resourceKey: processDefinitionKey });
    }),
  );
  const cluster = new TestCluster(1);
  expect(importState(cluster, { ...moved, resources: moved.resources.toReversed() })).toEqual([]);
  sendImport(cluster, 1, 'RELEASE');
  const { table } = cluster.partition(1).state.messageStartEventSubscriptions;
  expect([...table.entries()].map(([, { value }]) => value.messageName)).toEqual(['two']);
  expect(cluster.partition(1).deploy([version('four')]).record.value.processesMetadata).toMatchObject([
    { version: 4 },
  ]);
});

describe('an input collection that the source has not stored', () => {
  // The tag makes the model one that reads its collection once.
  const LOOP = file(
    modelToXml(`process p versionTag=v1
  start: startEvent
  check: serviceTask type=check loop.sequential=true loop.inputCollection="=items" loop.inputElement=item listeners=end:done
  f1: start -> check`),
  );
  const stored = exportedState(
    clusterWith(1, [LOOP], (source) => source.partition(1).create('p', '{"items":[1,2,3]}')),
  );
  const withItems = (items: string) => ({
    ...stored,
    hierarchies: stored.hierarchies.map((hierarchy) => ({
      ...hierarchy,
      entries: hierarchy.entries.flatMap(({ type, value }) => {
        if (type === 'INPUT_COLLECTION') return [];
        const changes =
          type === 'ELEMENT_INSTANCE'
            ? { loopCardinality: 0 }
            : value.value?.name === 'items'
              ? { value: items }
              : {};
        return [{ type, value: { ...value, value: { ...value.value, ...changes } } }];
      }),
    })),
  });

  it('is evaluated once', () => {
    const cluster = new TestCluster(1);
    expect(importState(cluster, withItems('[1,2,3]'))).toEqual([]);
    expect(exportedState(cluster).hierarchies).toEqual(stored.hierarchies);
  });

  it('is reported if it has fewer items than have been started', () => {
    expect(importState(new TestCluster(1), withItems('[]'))).toEqual([
      expect.stringMatching(/^changed-input-collection: .* 1 items, .* 0 now/),
    ]);
  });
});

describe('a target with another routing', () => {
  const dryRunOn = (partitionCount: number, moved, settings = {}) => {
    const dryRun = startImportDryRun({
      ...{ partitionCount, routingPartitionCount: partitionCount, nowMs: 0, ...settings },
      highestKeys: [makeKey(1, moved.highestCounter)],
    });
    const findings = [
      ...moved.resources.flatMap((entry) => dryRun.resource(entry)),
      ...moved.hierarchies.flatMap(({ rootKey, entries }) => dryRun.hierarchy(rootKey, entries)),
      ...moved.messages.flatMap((entry) => dryRun.message(entry)),
    ];
    return findings.map(({ kind }) => kind);
  };
  const FOREIGN = IDS.find((id) => subscriptionPartition(id, 2) === 2);

  it('rejects the hierarchies of a partition that it lacks', () => {
    expect(dryRunOn(2, ORDERS)).toEqual(['missing-partition', 'missing-partition']);
  });

  it('rejects a start lock that the end of its instance would not remove', () => {
    const started = file(
      modelToXml('process p\n  start: startEvent onMessage=go\n  a: serviceTask type=a\n  f1: start -> a'),
    );
    const moved = exportedState(clusterWith(1, [started], (source) => publish(source, 'go', FOREIGN)));
    expect([dryRunOn(1, moved), dryRunOn(2, moved)]).toEqual([[], ['routing-differs']]);
  });
});

it('binds to a deployment whose key precedes those of its definitions, as in Camunda', () => {
  const both = file(
    modelToXml(
      'process p\ns: startEvent\nc: callActivity calls=q binding=deployment\nf: s -> c\nprocess q\nt: startEvent',
    ),
  );
  const moved = exportedState(clusterWith(1, [both], () => undefined));
  const deploymentKey = moved.resources[0].value.value.processDefinitionKey;
  const resources = moved.resources.map(({ type, value }) => ({
    type,
    value: {
      ...value,
      value: { ...value.value, deploymentKey, processDefinitionKey: value.value.processDefinitionKey + 1 },
    },
  }));
  const target = new TestCluster(1);
  expect(importState(target, { ...moved, resources })).toEqual([]);
  sendImport(target, 1, 'RELEASE');

  target.partition(1).create('p');

  expect(target.journal.at(-1)).toMatchObject({ intent: 'ELEMENT_COMPLETED', value: { elementId: 'p' } });
});

describe('what Camunda 8.10 adds', () => {
  const SHIPPING = modelToXml(`process shipping
    start: startEvent
    pack: serviceTask type=pack
    late: boundaryEvent attachedTo=pack timeDuration=PT1H
    f1: start -> pack`);
  const running = () =>
    clusterWith(1, [file(SHIPPING)], (cluster) => cluster.partition(1).create('shipping'));

  it('keeps a suspended instance suspended, with its job and its timer', () => {
    const source = running();
    const [{ rootKey }] = exportedState(source).hierarchies;
    source
      .partition(1)
      .send('PROCESS_INSTANCE_SUSPENSION', 'SUSPEND', rootKey, { processInstanceKey: rootKey });
    const target = new TestCluster(1);
    const waiting = () => {
      const { jobs, timers } = target.partition(1).state;
      return [[...jobs.entries()].map(([, { state }]) => state), timers.dueDates.earliest !== undefined];
    };

    expect(importState(target, exportedState(source))).toEqual([]);
    sendImport(target, 1, 'RELEASE');

    expect(waiting()).toEqual([['SUSPENDED'], false]);
    target
      .partition(1)
      .send('PROCESS_INSTANCE_SUSPENSION', 'RESUME', rootKey, { processInstanceKey: rootKey });
    expect(waiting()).toEqual([['ACTIVATABLE'], true]);
  });

  it('does not begin an export while a definition drains', () => {
    const source = running();
    source
      .partition(1)
      .send('RESOURCE_DELETION', 'DELETE', NO_KEY, { resourceKey: makeKey(1, 1), mayDrain: true });

    expect(sendImport(source, 1, 'HOLD').outcome).toContain('is draining');
  });
});

it('takes back a job that was on its way to a worker when the hold of an export began, and pushes it to nobody', () => {
  const stream = { streamId: 1, worker: 'w', timeoutMs: 1_000, fetchVariables: [] };
  const scene = new InstanceScene(['process p\n start: startEvent\n e: serviceTask type=t\n f: start -> e'], {
    environment: { jobStreams: { streamFor: () => stream } },
  });
  scene.start('p');
  const [{ key, ...job }] = scene.rows('jobs');
  expect(scene.send('IMPORT', 'HOLD', NO_KEY, {}).reason).toBeUndefined();

  expect(scene.send('JOB', 'COMPLETE', key, {}).rejectionType).toBe('INVALID_STATE');
  scene.send('JOB', 'YIELD', key, job);

  expect(scene.state.jobs.get(key).state).toBe('ACTIVATABLE');
});
