/** `grevy import check` passes a bundle only if everything in it is exact, accepted or skipped. */
import { IMPORT_PATHS } from '@grevy/api';
import { keyToText, INSTANCE_ENTRIES, makeKey, RESOURCE_ENTRIES, VALUE_TYPES } from '@grevy/protocol';
import { taskProcess } from '@grevy/test-support/models/task-process';
import { expect, it } from 'vitest';
import { checkBundle } from '../../src/target/check/check-bundle.js';
import { allFindingsOf } from '../../src/target/check/check-report.js';
import { ServerError } from '../../src/target/server-connection.js';
import { bundleOf, hierarchy, startLock, statusOf } from './small-import.js';

const ORDER = { bpmnProcessId: 'order', version: 1, processDefinitionKey: makeKey(1, 999) };
const ROOT_KEY = makeKey(1, 1);

function definition(xml = taskProcess('order', [['pack', 'pack']]), tenantId = '<default>') {
  const value = VALUE_TYPES.PROCESS.value.create({
    ...ORDER,
    tenantId,
    resourceName: 'order.bpmn',
    resource: Buffer.from(xml),
    checksum: Buffer.of(),
  });
  return { type: 'PROCESS', value: RESOURCE_ENTRIES.PROCESS.create({ value }) };
}

/** An instance that waits for the job of the task. */
function instance(findings: readonly object[] = [], elementId = 'pack') {
  const shared = { ...ORDER, processInstanceKey: ROOT_KEY, elementId };
  const entry = (type: string, valueType: string, key: number, value: object) => ({
    type,
    value: INSTANCE_ENTRIES[type].create({
      key,
      value: VALUE_TYPES[valueType].value.create({ ...shared, ...value }),
    }),
  });
  const entries = [
    entry('ELEMENT_INSTANCE', 'PROCESS_INSTANCE', ROOT_KEY, {
      elementId: 'order',
      bpmnElementType: 'PROCESS',
    }),
    entry('ELEMENT_INSTANCE', 'PROCESS_INSTANCE', ROOT_KEY + 1, {
      flowScopeKey: ROOT_KEY,
      bpmnElementType: 'SERVICE_TASK',
    }),
    entry('JOB', 'JOB', ROOT_KEY + 2, {
      type: 'pack',
      retries: 3,
      processDefinitionVersion: 1,
      elementInstanceKey: ROOT_KEY + 1,
    }),
  ];
  return { ...hierarchy(1), entries, findings };
}

const finding = (kind: string, verdict: string) => ({
  kind,
  verdict,
  reason: 'A reason.',
  remedy: 'A remedy.',
});
const [GUESSED, LOST] = [finding('guessed', 'derived'), finding('lost', 'rejected')];
const UNCOUNTED = finding('uncounted-instances', 'derived');
const EMPTY = { hold: null, bundleId: null, isEmpty: true };
const OF_TENANT = { lists: { resources: [definition(undefined, 'north')], hierarchies: [] } };

const member = (memberType: string, memberId: string, containerType: string, containerId: string) => ({
  type: 'MEMBERSHIP',
  value: { memberType, memberId, containerType, containerId },
});
const withIdentity = (...identity: object[]) => ({ lists: { ...OF_TENANT.lists, identity }, tenants: [] });

function clusterVariable(value: unknown) {
  return VALUE_TYPES.CLUSTER_VARIABLE.value.create({
    name: 'limit',
    scope: 'GLOBAL',
    value: JSON.stringify(value),
  });
}

/** @param found the results of the server's searches, by their paths */
function check({ tenants, lists = {}, source = [], partitions = [EMPTY, EMPTY], found = {}, ...options }) {
  const bundle = bundleOf({ resources: [definition()], hierarchies: [instance()], ...lists }, source);
  const security = {
    checksTenants: tenants !== undefined,
    ownMemberships: [{ containerType: 'GROUP', containerId: 'staff' }],
    storesUsers: true,
    username: 'ada',
    tenants,
  };
  const server = {
    json: async (_method: string, path: string) =>
      path === IMPORT_PATHS.status ? statusOf(...partitions) : { ...security, items: [] },
    search: async (path: string) => found[path.split('?')[0]] ?? [],
    async send({ path }) {
      const missing = path.endsWith('=known') ? "Document with id 'none'" : "Document store with id 'other'";
      throw new ServerError(`${missing} does not exist; known are: known`, 404, 'NOT_FOUND');
    },
  };
  return checkBundle(bundle, server, { nowMs: 0, ...options });
}

it.each([
  ['without findings', 'exact', true, instance(), {}],
  ['with a derived finding', 'derived', false, instance([GUESSED]), {}],
  ['whose finding is accepted', 'derived', true, instance([GUESSED]), { accept: ['guessed'] }],
  [
    'whose rejection is accepted',
    'rejected',
    false,
    instance([GUESSED, LOST]),
    { accept: ['guessed', 'lost'] },
  ],
  ['at an unknown element', 'rejected', false, instance([], 'unknown'), {}],
  ['whose key is skipped', 'skipped', true, instance([LOST]), { skip: new Set([ROOT_KEY]) }],
])('an instance %s is %s, and the bundle passes: %s', async (_, verdict, canBeApplied, root, options) => {
  expect(await check({ lists: { hierarchies: [root] }, ...options })).toMatchObject({
    canBeApplied,
    processes: [{ exact: 0, derived: 0, rejected: 0, skipped: 0, [verdict]: 1 }],
  });
});

it.each([
  [
    'an invalid model',
    ['rejected-model'],
    { lists: { resources: [definition('<broken')], hierarchies: [] } },
  ],
  ['an instance twice', ['repeated-instance'], { lists: { hierarchies: [instance(), instance()] } }],
  ['the start lock of its instance', [], { lists: { messages: [startLock(1, 'b')] } }],
  ['a start lock of another partition', ['routing-differs'], { lists: { messages: [startLock(1, 'a')] } }],
  ['another start lock', ['lock-without-instance'], { lists: { messages: [startLock(7)] } }],
  ['a skipped start lock', [], { lists: { messages: [startLock(7)] }, skip: new Set([makeKey(1, 7)]) }],
  ['a tenant of the caller', [], { ...OF_TENANT, tenants: [{ tenantId: 'north' }] }],
  ['another tenant', ['tenant-access'], { ...OF_TENANT, tenants: [{ tenantId: 'south' }] }],
  ['a membership of the caller', [], withIdentity(member('USER', 'ada', 'TENANT', 'north'))],
  ['a membership of somebody else', ['tenant-access'], withIdentity(member('USER', 'bo', 'TENANT', 'north'))],
  [
    'a group that is named like the tenant',
    ['tenant-access'],
    withIdentity(member('USER', 'ada', 'GROUP', 'north')),
  ],
  [
    "a membership through a role of the caller's group",
    [],
    withIdentity(member('ROLE', 'boss', 'TENANT', 'north'), member('GROUP', 'staff', 'ROLE', 'boss')),
  ],
  [
    'only imported administrators',
    ['no-administrator'],
    { lists: { identity: [member('USER', 'bo', 'ROLE', 'admin')] } },
  ],
  [
    'an administrator on the server',
    [],
    {
      lists: { identity: [member('USER', 'bo', 'ROLE', 'admin')] },
      found: { '/roles/search': [{ roleId: 'admin' }], '/roles/admin/users/search': [{ username: 'ada' }] },
    },
  ],
  ['a server without tenants', ['multi-tenancy-disabled'], OF_TENANT],
  ['no count of the source', ['uncounted-instances'], { source: [UNCOUNTED] }],
  ['the right count and a gap', ['lost'], { source: [UNCOUNTED, LOST], runningInstances: 1 }],
  ['another count', ['missing-instances'], { runningInstances: 2 }],
  ['a smaller server', ['too-few-partitions'], { partitions: [EMPTY] }],
  ['a used server', ['server-not-empty'], { partitions: [EMPTY, { ...EMPTY, isEmpty: false }] }],
  ['the source as the server', ['other-hold'], { partitions: [{ ...EMPTY, hold: 'EXPORT' }, EMPTY] }],
  ['an interrupted import', [], { partitions: [{ bundleId: 'bundle/1/1/0' }, EMPTY] }],
  ['an import with other counts', ['other-import'], { partitions: [{ bundleId: 'bundle/1/0/0' }, EMPTY] }],
  ['an import of another bundle', ['other-import'], { partitions: [{ bundleId: 'other/1/1/0' }, EMPTY] }],
  ['a released import', ['already-released'], { partitions: [{ hold: null }, { hold: null }] }],
])('given %s, the check finds %j', async (_, kinds, given) => {
  const report = await check(given);

  expect(allFindingsOf(report).map(({ kind }) => kind)).toEqual(kinds);
  expect(report.canBeApplied).toBe(kinds.length === 0);
});

it('names each reason and each key to skip once, also without a server', async () => {
  const bundle = bundleOf({ hierarchies: [instance([LOST, LOST])] });

  const findings = allFindingsOf(await checkBundle(bundle, undefined, { nowMs: 0 }));

  expect(findings).toMatchObject([{ reasons: [LOST.reason], keys: [keyToText(ROOT_KEY)] }]);
});

it('says which entry the server has with another value', async () => {
  const found = { '/cluster-variables/search': [{ ...clusterVariable(2), metadata: {} }] };

  const report = await check({ lists: { clusterVariables: [clusterVariable(1)] }, found });

  expect(allFindingsOf(report)).toMatchObject([
    {
      kind: 'cluster-variable',
      verdict: 'derived',
      reasons: ["cluster variable 'limit': The server has it with another value."],
    },
  ]);
});

it.each([
  ['known', []],
  ['other', ["Document store with id 'other' does not exist; known are: known."]],
])('given a document of the store "%s", the check finds %j', async (storeId, reasons) => {
  const documents = [{ reference: { storeId, documentId: 'd' }, content: Buffer.of() }];

  const report = await check({ lists: { documents } });

  expect(allFindingsOf(report).flatMap((each) => each.reasons)).toEqual(reasons);
});
