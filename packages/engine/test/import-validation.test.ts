// A bundle is untrusted. Whatever is wrong in a hierarchy is named, and whatever is accepted runs without banning its instance.
import { asItems, INSTANCE_ENTRIES, makeKey, NO_KEY } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { exportedState, importState, sendImport } from '@grevy/test-support/engine/moved-state';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';
import { WAITING_ORDER, WAITING_PAYMENT } from '@grevy/test-support/models/waiting-orders';

const source = new TestCluster(1);
source.partition(1).deploy(
  [WAITING_ORDER, WAITING_PAYMENT].map((xml, index) => ({
    resourceName: `${index}.bpmn`,
    resource: Buffer.from(xml),
  })),
);
for (const id of ['a', 'b']) source.partition(1).create('order', JSON.stringify({ id }));
source.deliver();
const MOVED = exportedState(source);
const [NEIGHBOUR, ORDER] = MOVED.hierarchies;

const find = ({ entries }, type: string, elementId?: string) =>
  entries.find(
    (entry) => entry.type === type && (elementId === undefined || entry.value.value.elementId === elementId),
  );
const keyIn = (hierarchy, type: string, elementId?: string) => find(hierarchy, type, elementId).value.key;
const without = (type: string, elementId?: string) =>
  ORDER.entries.filter((entry) => entry !== find(ORDER, type, elementId));
function changed(type: string, elementId: string | undefined, own: object, ofValue?: object) {
  const { value } = find(ORDER, type, elementId);
  return [
    ...without(type, elementId),
    { type, value: { ...value, ...own, ...(ofValue && { value: { ...value.value, ...ofValue } }) } },
  ];
}

/** It has the other order already. */
function target(): TestCluster {
  const cluster = new TestCluster(1);
  importState(cluster, { ...MOVED, highestCounter: MOVED.highestCounter + 10, hierarchies: [NEIGHBOUR] });
  return cluster;
}
const send = (cluster: TestCluster, entries) =>
  sendImport(cluster, 1, 'INSTANCE', { rootKey: ORDER.rootKey, entries: asItems(entries) });
const UNUSED_KEY = makeKey(1, MOVED.highestCounter + 1);
const ELEMENT = 'ELEMENT_INSTANCE';

it.each([
  ['a-stored-tenant+with@more-than-31-characters', true],
  ['x'.repeat(257), false],
  ['müller:eu west', true],
  ['', false],
  ['two\u0000parts', false],
])('the state of the tenant %j is accepted: %s', (tenantId, isAccepted) => {
  const moved = structuredClone(MOVED);
  const rename = (part): void => {
    if (typeof part !== 'object' || part === null || ArrayBuffer.isView(part)) return;
    if (part.tenantId === '<default>') part.tenantId = tenantId;
    Object.values(part).forEach(rename);
  };
  rename(moved);

  const [finding] = importState(new TestCluster(1), moved);

  expect(finding).toEqual(isAccepted ? undefined : expect.stringContaining('has an invalid tenant id'));
});

const attributesOfJob = ORDER.entries.find(({ type }) => type === 'JOB').value.taskAttributes;
const rejecting = target();
it.each([
  [
    'key-taken',
    'the key of a job of another hierarchy',
    changed('JOB', 'pack', { key: keyIn(NEIGHBOUR, 'JOB') }),
  ],
  [
    'key-taken',
    'a job with the key of a user task',
    changed('JOB', 'pack', { key: keyIn(NEIGHBOUR, 'USER_TASK') }),
  ],
  ['key-taken', 'an element with the key of a definition', changed(ELEMENT, 'pack', { key: makeKey(1, 1) })],
  [
    'invalid-key',
    'a key that the target could issue',
    changed('TIMER', undefined, { key: makeKey(1, 2 ** 37) }),
  ],
  ['invalid-key', 'a key of another partition', changed('VARIABLE', undefined, { key: makeKey(2, 5) })],
  [
    'inconsistent-entry',
    'a variable in another hierarchy',
    changed('VARIABLE', undefined, {}, { scopeKey: NEIGHBOUR.rootKey }),
  ],
  [
    'inconsistent-entry',
    'an element in another hierarchy',
    changed(ELEMENT, 'pack', {}, { flowScopeKey: NEIGHBOUR.rootKey }),
  ],
  ['inconsistent-entry', 'a job of another tenant', changed('JOB', 'pack', {}, { tenantId: 'other' })],
  [
    'inconsistent-entry',
    'an incident of a foreign job',
    changed('INCIDENT', undefined, {}, { jobKey: keyIn(NEIGHBOUR, 'JOB') }),
  ],
  [
    'inconsistent-entry',
    'a scope that lies in itself',
    changed(ELEMENT, 'pack', {}, { flowScopeKey: keyIn(ORDER, ELEMENT, 'pack') }),
  ],
  [
    'inconsistent-entry',
    'a missing child',
    ORDER.entries.filter(({ value }) => value.value?.elementId !== 'approve'),
  ],
  ['inconsistent-entry', 'a date that cannot be shown', changed('TIMER', undefined, {}, { dueDate: 9e15 })],
  [
    'inconsistent-entry',
    'candidates that are no list',
    changed('JOB', 'pack', {}, { customHeaders: '{"io.camunda.zeebe:candidateUsers":"null"}' }),
  ],
  [
    'inconsistent-entry',
    'a priority out of range in the attributes of a job',
    changed('JOB', 'pack', {
      hasTaskAttributes: true,
      taskAttributes: { ...attributesOfJob, priority: 101 },
    }),
  ],
  ['inconsistent-entry', 'no entries', []],
  [
    'unknown-definition',
    'a definition of another tenant',
    changed(ELEMENT, 'order', {}, { tenantId: 'other' }),
  ],
  [
    'model-mismatch',
    'an element that is not in the model',
    changed(ELEMENT, 'pack', {}, { elementId: 'gone' }),
  ],
  [
    'model-mismatch',
    'a timer of no timer event',
    changed('TIMER', undefined, {}, { targetElementId: 'remind' }),
  ],
  [
    'broken-call-link',
    'a foreign caller',
    changed(ELEMENT, 'payment', {}, { parentElementInstanceKey: keyIn(NEIGHBOUR, ELEMENT, 'pay') }),
  ],
  [
    'broken-call-link',
    'a caller without its called instance',
    ORDER.entries.filter(({ value }) => value.value?.bpmnProcessId !== 'payment'),
  ],
  ['not-at-rest', 'a task without its job', without('JOB', 'pack')],
  ['not-at-rest', 'an activation without its incident', without('INCIDENT')],
  ['not-at-rest', 'a termination under way', changed(ELEMENT, 'order', { state: 'ELEMENT_TERMINATING' })],
  ['not-at-rest', 'a token under way', changed(ELEMENT, 'order', { activeSequenceFlows: 2 })],
  [
    'not-at-rest',
    'an event that has not been taken over',
    [
      ...ORDER.entries,
      {
        type: 'EVENT_TRIGGER',
        value: INSTANCE_ENTRIES.EVENT_TRIGGER.create({
          key: UNUSED_KEY,
          scopeKey: keyIn(ORDER, ELEMENT, 'pack'),
          targetElementId: 'late',
        }),
      },
    ],
  ],
])('%s: %s', (kind, _what, entries) => {
  const before = rejecting.partition(1).state.tables.dump();
  expect(send(rejecting, entries)).toMatchObject({
    outcome: 'REJECTED',
    findings: expect.arrayContaining([expect.objectContaining({ kind })]),
  });
  expect(rejecting.partition(1).state.tables.dump()).toEqual(before);
});

it.each([
  ...['userTaskKey', 'rootProcessInstanceKey'].map((field) => ['USER_TASK', field]),
  ...['USER_TASK', 'JOB', 'TIMER'].flatMap((type) =>
    ['elementInstanceKey', 'processInstanceKey'].map((field) => [type, field]),
  ),
])('rejects a %s whose %s belongs to another hierarchy', (type, field) => {
  const entries = changed(type, undefined, {}, { [field]: NEIGHBOUR.rootKey });

  expect(send(rejecting, entries).outcome).toBe('REJECTED');
});

it('rejects a model that a deployment would reject, and a file that is not the one described', () => {
  const [{ value }] = MOVED.resources;
  const resourceWith = (changes: object) => ({
    type: 'PROCESS',
    value: { ...value, value: { ...value.value, processDefinitionKey: UNUSED_KEY, version: 2, ...changes } },
  });
  const kindOf = (changes: object) =>
    sendImport(rejecting, 1, 'RESOURCE', { resources: asItems([resourceWith(changes)]) }).findings[0]?.kind;
  expect(
    [
      { resource: Buffer.from('<a/>') },
      { bpmnProcessId: 'other' },
      { semanticsLevel: 99 },
      { version: 1 },
      { tenantId: 'a\nb' },
    ].map(kindOf),
  ).toEqual([...Array(3).fill('rejected-model'), ...Array(2).fill('inconsistent-entry')]);
});

/** Other values for a field of this kind: those of the hierarchy, of its neighbour, and extreme ones. */
function substitutesFor(kind, name: string): readonly unknown[] {
  switch (kind.name) {
    case 'key':
      return [NO_KEY, NEIGHBOUR.rootKey, ORDER.rootKey, keyIn(ORDER, ELEMENT, 'pay')];
    case 'int':
      return [-1, 1];
    case 'enumeration':
      return kind.names.length <= 8 ? kind.names : kind.names.slice(1, 3);
    case 'boolean':
      return [true, false];
    case 'identifier':
      return name.endsWith('Id') ? ['', 'join'] : [];
    default:
      return [];
  }
}

function* mutationsOf(schema, value): Generator<object> {
  for (const [name, { kind }] of schema.fields) {
    const substitutes =
      kind.name === 'object' && name === 'value'
        ? mutationsOf(kind.schema, value[name])
        : substitutesFor(kind, name);
    for (const substitute of substitutes)
      if (substitute !== value[name]) yield { ...value, [name]: substitute };
  }
}

it(
  'bans no instance and leaves the neighbour alone, whichever single field is changed',
  { tags: 'long' },
  () => {
    let cluster = target();
    let accepted = 0;
    for (const [index, { type, value }] of ORDER.entries.entries()) {
      for (const mutated of mutationsOf(INSTANCE_ENTRIES[type], value)) {
        const { outcome } = send(cluster, ORDER.entries.with(index, { type, value: mutated }));
        if (outcome === 'REJECTED') continue;
        expect(outcome).toBe('INSTANCE_IMPORTED');
        accepted += 1;
        sendImport(cluster, 1, 'RELEASE');
        const partition = cluster.partition(1);
        const own = (table) => [...table.keys()].filter((key) => key > ORDER.rootKey && key < UNUSED_KEY);
        partition.send('VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, {
          scopeKey: ORDER.rootKey,
          variables: '{"carrier":"ship"}',
        });
        for (const key of own(partition.state.incidents)) partition.send('INCIDENT', 'RESOLVE', key, {});
        for (const key of own(partition.state.timers.table))
          partition.send('TIMER', 'FIRE', key, partition.state.timers.get(key).value);
        for (const key of [...own(partition.state.jobs), ...own(partition.state.userTasks.native)])
          partition.send('JOB', 'COMPLETE', key, {});
        partition.send('MESSAGE', 'PUBLISH', NO_KEY, { name: 'paid', correlationKey: 'b', timeToLive: 0 });
        cluster.deliver();
        partition.send('PROCESS_INSTANCE', 'CANCEL', ORDER.rootKey, {});
        cluster.deliver();

        const errors = cluster.journal.filter(({ rejectionType }) => rejectionType === 'PROCESSING_ERROR');
        expect({ errors, left: exportedState(cluster).hierarchies }, JSON.stringify(mutated)).toEqual({
          errors: [],
          left: [NEIGHBOUR],
        });
        cluster = target();
      }
    }
    expect(accepted).toBeGreaterThan(20);
  },
);
