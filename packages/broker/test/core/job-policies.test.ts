// Pauses and limits across partitions (spec 38 §4). GREVY_RANDOM_RUNS sets how many seeds are tried.
import { NO_KEY, partitionOfKey, YIELD_MESSAGES } from '@grevy/protocol';
import { seededRandom } from '@grevy/runtime';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { expect, it } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { ReplicatedCluster } from './replicated-cluster.js';

const RUNS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 1);
const MODELS = ['a', 'b'].map((id) => ({
  resourceName: `${id}.bpmn`,
  resource: Buffer.from(
    modelToXml(`process ${id}
      start: startEvent
      call: serviceTask type=work jobPriority="=priority"
      f1: start -> call`),
  ),
}));

function sceneOf(partitionCount, seed = 1, settings = {}) {
  const random = seededRandom(seed);
  const roll = (below) => Math.floor(random() * below);
  const cluster = new ReplicatedCluster(partitionCount, roll, undefined, undefined, settings);
  const send = (id, ...command) => {
    const response = cluster.partition(id).send(...command);
    cluster.deliver();
    return response;
  };
  send(1, 'DEPLOYMENT', 'CREATE', NO_KEY, { resources: MODELS });
  const ids = () => cluster.partitions.map((_, index) => index + 1);
  const jobs = () =>
    cluster.partitions.flatMap(({ state }) =>
      [...state.jobs.entries()].map(([key, job]) => ({ key, ...job })),
    );
  const byKey = (valueType, intent, key, value = {}) =>
    send(partitionOfKey(key), valueType, intent, key, value);
  const instanceOf = (jobKey) => jobs().find(({ key }) => key === jobKey).value.processInstanceKey;
  const onInstance = (valueType, intent, jobKey, value = {}) =>
    byKey(valueType, intent, instanceOf(jobKey), { processInstanceKey: instanceOf(jobKey), ...value });
  return {
    cluster,
    roll,
    send,
    ids,
    jobs,
    byKey,
    instanceOf,
    onInstance,
    active: () =>
      jobs()
        .filter(({ state }) => state === 'ACTIVATED')
        .map(({ key }) => key),
    set: (policy, intent = 'SET') => send(1, 'JOB_POLICY', intent, NO_KEY, { jobType: 'work', ...policy }),
    /** Returns the key of the job. */
    create(id, bpmnProcessId = 'a', priority = 0) {
      send(id, 'PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, {
        bpmnProcessId,
        variables: `{"priority":${priority}}`,
      });
      return [...cluster.partition(id).state.jobs.keys()].at(-1);
    },
    poll(fields = {}) {
      const request = { type: 'work', timeout: 600_000, maxJobsToActivate: 100, ...fields };
      return ids().flatMap(
        (id) => send(id, 'JOB_BATCH', 'ACTIVATE', NO_KEY, request)?.record.value.jobKeys ?? [],
      );
    },
    complete: (key) => byKey('JOB', 'COMPLETE', key),
    migrateToB: (jobKey) =>
      onInstance('PROCESS_INSTANCE_MIGRATION', 'MIGRATE', jobKey, {
        targetProcessDefinitionKey: cluster.partition(1).state.latestProcess('b', '<default>').value
          .processDefinitionKey,
        mapsEqualIds: true,
      }),
  };
}

it('passes one slot round five partitions, and writes nothing while the rest waits', { tags: 'long' }, () => {
  const { cluster, set, create, poll, complete, ids } = sceneOf(5);
  set({ maxActive: 1 });
  for (const id of [...ids(), ...ids(), ...ids()]) create(id);
  const turns = Array.from({ length: 10 }, () => poll().filter(complete).map(partitionOfKey));
  expect(turns).toEqual([1, 2, 3, 4, 5, 1, 2, 3, 4, 5].map((id) => [id]));

  const batchCounts = () => cluster.partitions.map(({ batchCount }) => batchCount);
  const before = batchCounts();
  cluster.pass(60_000);
  expect(batchCounts()).toEqual(before);
});

it('counts the jobs that were active before the limit, and grants nothing before every partition has reported', () => {
  const { cluster, set, create, poll, complete } = sceneOf(3);
  const early = [create(3), create(3)];
  poll();
  const late = create(1);
  cluster.delaysOf = ({ partitionId }) => [partitionId === 3 ? 5000 : 0];
  set({ maxActive: 2 });
  expect(poll()).toEqual([]);
  cluster.heal();
  cluster.pass(5000);
  expect(poll()).toEqual([]);
  complete(early[0]);
  expect(poll()).toEqual([late]);
});

it('leaves nothing of a deleted policy in the memory of a follower', () => {
  const { cluster, set } = sceneOf(1);
  set({ maxActive: 1 });
  set({}, 'DELETE');
  expect(cluster.partition(1).followerState.jobPolicies.changedQueueIds).toEqual(new Set());
});

it('takes unused permits back when a limit is lowered', () => {
  const { set, create, poll, ids } = sceneOf(3);
  set({ maxActive: 3 });
  for (const id of ids()) create(id);
  set({ maxActive: 1 });
  expect(poll()).toHaveLength(1);
});

it(
  'migrates an active job within its limit, but under another limit only when it waits again',
  { tags: 'long' },
  () => {
    const { set, create, poll, migrateToB, byKey } = sceneOf(3);
    set({ maxActive: 5 });
    const [first, second] = [create(2), create(3)];
    poll();
    expect(migrateToB(first).record.intent).toBe('MIGRATED');
    set({ bpmnProcessId: 'b', maxActive: 1 });
    expect(migrateToB(second).reason).toContain("maxActive of the job policy 'work in b'");
    byKey('JOB', 'FAIL', second, { retries: 1 });
    expect(migrateToB(second).record.intent).toBe('MIGRATED');
    expect(poll()).toEqual([]);
  },
);

it(
  'leaves room for the policies of others when one process has all that it may have',
  { tags: 'long' },
  () => {
    const { set } = sceneOf(1);
    const add = (bpmnProcessId, elementId) => set({ bpmnProcessId, elementId, maxTimeouts: 1 });
    for (let count = 0; count < 100; count++) add('a', `task-${count}`);
    expect(add('a', 'call').reason).toContain('its process has 100 policies');
    expect([add('a', 'task-99').record.intent, add('b', 'call').record.intent]).toEqual([
      'UPDATED',
      'CREATED',
    ]);
  },
);

it(
  'takes an unused permit back when an active job is migrated before a new limit has arrived',
  { tags: 'long' },
  () => {
    const { cluster, set, create, poll, migrateToB, complete } = sceneOf(3);
    const rate = { bpmnProcessId: 'b', rateActivations: 9, ratePeriodMs: 1000 };
    set(rate);
    const migrated = create(2);
    poll();
    const waiting = create(3, 'b');
    cluster.delaysOf = ({ partitionId }) => [partitionId === 2 ? 5000 : 0];
    set({ ...rate, maxActive: 1 });
    migrateToB(migrated);
    cluster.heal();
    cluster.pass(5000);
    expect(poll()).toEqual([]);
    complete(migrated);
    expect(poll()).toEqual([waiting]);
  },
);

it(
  'returns the permit of a rate one period after its use, and saves none up, also not by a pause',
  { tags: 'long' },
  () => {
    const { cluster, set, create, poll, ids } = sceneOf(3);
    set({ rateActivations: 2, ratePeriodMs: 1000 });
    for (const id of [...ids(), ...ids()]) create(id);
    cluster.pass(10_000);
    expect(poll()).toHaveLength(2);
    set({}, 'PAUSE');
    set({}, 'RESUME');
    cluster.advance(999);
    expect(poll()).toHaveLength(0);
    cluster.advance(1);
    expect(poll()).toHaveLength(2);
  },
);

it(
  'applies the pauses and limits of all policies of a job, in the order of priorities',
  { tags: 'long' },
  () => {
    const { set, create, poll, complete } = sceneOf(2);
    set({ maxActive: 2, paused: true });
    set({ bpmnProcessId: 'a', maxActive: 50 });
    set({ bpmnProcessId: 'b', elementId: 'call', maxActive: 1 });
    const [low, middle, high, alsoHigh] = [
      create(2),
      create(2, 'a', 1),
      create(2, 'b', 5),
      create(2, 'b', 5),
    ];
    expect(poll()).toEqual([]);
    set({}, 'RESUME');
    expect(poll()).toEqual([high, middle]);
    complete(middle);
    expect(poll()).toEqual([low]);
    complete(high);
    expect(poll()).toEqual([alsoHigh]);
  },
);

tableTest([
  ['canceled', ({ onInstance }, key) => onInstance('PROCESS_INSTANCE', 'CANCEL', key)],
  ['suspended', ({ onInstance }, key) => onInstance('PROCESS_INSTANCE_SUSPENSION', 'SUSPEND', key)],
  ['banned', ({ cluster, instanceOf }, key) => cluster.partition(2).ban(instanceOf(key))],
  ['paused by a narrower policy', ({ set }) => set({ bpmnProcessId: 'b' }, 'PAUSE')],
  [
    'active, banned and past its deadline',
    ({ cluster, instanceOf, poll }, key) => {
      poll({ timeout: 25_000 });
      cluster.partition(2).ban(instanceOf(key));
    },
  ],
  [
    'leased, and its worker has gone',
    ({ poll, byKey }, key) => {
      poll({ withLease: true });
      byKey('JOB', 'FAIL', key, { retries: 1, ignoresLease: true });
    },
  ],
])('moves the permit of a job that is %s', (_, disturb) => {
  const scene = sceneOf(3);
  scene.set({ maxActive: 1 });
  disturb(scene, scene.create(2, 'b'));
  const other = scene.create(3);
  scene.cluster.pass(60_000);
  expect(scene.poll()).toEqual([other]);
});

it.each([
  ['COMPLETE', {}],
  ['FAIL', { retries: 1 }],
  ['THROW_ERROR', { errorCode: 'declined' }],
])('frees the slot of a suspended job when its worker sends %s, and only once', (intent, result) => {
  const { set, create, poll, byKey, onInstance, active } = sceneOf(2);
  set({ maxActive: 1 });
  const suspended = create(2);
  expect(poll()).toEqual([suspended]);
  const [next] = [create(1), create(1)];
  onInstance('PROCESS_INSTANCE_SUSPENSION', 'SUSPEND', suspended);
  expect(poll()).toEqual([]);
  byKey('JOB', intent, suspended, result);
  expect(poll()).toEqual([next]);
  onInstance('PROCESS_INSTANCE_SUSPENSION', 'RESUME', suspended);
  expect(poll()).toEqual([]);
  expect(active()).toEqual([next]);
});

it('does not count the timeout of a job whose instance is suspended', () => {
  const { cluster, set, create, poll, onInstance } = sceneOf(1);
  set({ maxTimeouts: 1 });
  const key = create(1);
  poll({ timeout: 1000 });
  onInstance('PROCESS_INSTANCE_SUSPENSION', 'SUSPEND', key);
  cluster.pass(60_000);
  onInstance('PROCESS_INSTANCE_SUSPENSION', 'RESUME', key);
  expect(poll()).toEqual([key]);
});

it.each([{ maxActive: 1 }, { maxTimeouts: 2 }])('leaves a new job under %o to polls', (policy) => {
  const stream = { streamId: 1, worker: 'w', timeoutMs: 60_000, fetchVariables: [] };
  const { set, create, poll } = sceneOf(3, 1, { jobStreams: { streamFor: () => stream } });
  set(policy);
  const key = create(3);
  expect(poll()).toEqual([key]);
});

it.each([1, 2])('spends no rate on a job of partition %i that has reached no worker', (id) => {
  const { cluster, set, create, poll, byKey } = sceneOf(2);
  const undelivered = { retries: 3, errorMessage: YIELD_MESSAGES.CLIENT_GONE };
  set({ rateActivations: 1, ratePeriodMs: 5000 });
  const [first, second] = [create(id), create(id)];
  poll();
  byKey('JOB', 'FAIL', first, undelivered);
  expect(poll()).toEqual([first]);
  cluster.pass(5000);
  expect(poll()).toEqual([second]);
  // Neither a yield after its period nor a worker's failure frees the permit of the second job.
  byKey('JOB', 'FAIL', first, undelivered);
  byKey('JOB', 'FAIL', second, { retries: 3 });
  expect(poll()).toEqual([]);
  expect(cluster.partitions.flatMap(({ differences }) => differences)).toEqual([]);
});

it('hands out a last attempt alone, and lets other jobs pass it', () => {
  const { cluster, set, create, poll } = sceneOf(1);
  set({ maxTimeouts: 2 });
  const [first, second] = [create(1), create(1)];
  poll({ timeout: 1000 });
  cluster.pass(60_000);
  const fresh = create(1);
  expect(poll({ lastAttempts: 'ALONE' })).toEqual([first]);
  expect(poll({ lastAttempts: 'SKIPPED' })).toEqual([fresh]);
  expect(poll({ lastAttempts: 'ALONE' })).toEqual([second]);
});

tableTest([1, 2])('loses no slot when partition %i loses the end of its log', (id) => {
  const { cluster, set, create, poll, complete, active } = sceneOf(2);
  set({ maxActive: 1 });
  for (let count = 0; count < 5; count++) create(2);
  poll();
  const { batchCount } = cluster.partition(id);
  active().forEach(complete);
  poll().forEach(complete);
  cluster.advance(1000);
  cluster.partition(id).loseLogFrom(batchCount);
  cluster.pass(60_000);
  for (let round = 0; round < 2; round++) {
    poll();
    expect(active()).toHaveLength(1);
    active().forEach(complete);
  }
});

it('keeps nothing but the last change once the policy is deleted and its jobs have ended', () => {
  const { cluster, set, create, poll, complete } = sceneOf(2);
  set({ maxActive: 1 });
  const keys = [create(1), create(2)];
  set({}, 'DELETE');
  expect(poll().filter(complete)).toEqual(keys);
  for (const { state } of cluster.partitions) {
    const used = [...state.tables.dump()].filter(([name, rows]) => name.startsWith('job') && rows.size > 0);
    expect(used.map(([name]) => name)).toEqual(['job-policies-last-change']);
  }
});

it('forgets policies in a purge', () => {
  const { set, create, poll, send } = sceneOf(2);
  set({ maxActive: 1 });
  create(2);
  send(1, 'PURGE', 'PURGE', NO_KEY, {});
  send(1, 'DEPLOYMENT', 'CREATE', NO_KEY, { resources: MODELS });
  const keys = [create(1), create(2)];
  expect(poll()).toEqual(keys);
});

it.each(Array.from({ length: RUNS }, (_, index) => index + 1))(
  'keeps the limit and every slot through bad links, failovers, added partitions and a restore (seed %i)',
  { tags: 'long', timeout: 60_000 },
  (seed) => {
    const {
      cluster,
      roll,
      set,
      send,
      create,
      poll,
      complete,
      jobs,
      active,
      ids,
      byKey,
      onInstance,
      migrateToB,
    } = sceneOf(3, seed);
    const maxActive = 1 + (seed % 2);
    set({ maxActive, rateActivations: 3, ratePeriodMs: 1000 });
    set({ bpmnProcessId: 'b', maxActive: 1 });
    const anyId = () => 1 + roll(Math.max(3, cluster.partition(1).state.scaling.value.readyPartitionCount));
    const onAnyJob = (change) => () => jobs().length > 0 && change(jobs()[roll(jobs().length)].key);
    const steps = [
      () => create(anyId(), 'a', roll(2)),
      () => create(anyId(), 'b'),
      () => active().forEach(complete),
      () => cluster.restart(anyId()),
      () => set({}, roll(4) === 0 ? 'PAUSE' : 'RESUME'),
      onAnyJob((key) => byKey('JOB', 'FAIL', key, { retries: 1, retryBackoff: roll(2) * 500 })),
      onAnyJob((key) => onInstance('PROCESS_INSTANCE', 'CANCEL', key)),
      onAnyJob((key) => onInstance('PROCESS_INSTANCE_SUSPENSION', roll(2) === 0 ? 'SUSPEND' : 'RESUME', key)),
      onAnyJob(migrateToB),
    ];
    const pollWithinLimit = () => {
      poll({ timeout: 5000 });
      expect(active().length).toBeLessThanOrEqual(maxActive);
      const ofB = jobs().filter(({ state, value }) => state === 'ACTIVATED' && value.bpmnProcessId === 'b');
      expect(ofB.length).toBeLessThanOrEqual(1);
    };
    const run = () => {
      for (let count = 0; count < 20; count++) {
        steps[roll(steps.length)]();
        cluster.advance(roll(1000));
        pollWithinLimit();
      }
    };
    for (const id of [...ids(), ...ids()]) create(id);
    cluster.delaysOf = () => [[0], [0], [roll(1500)], [0, roll(3000)], []][roll(5)];
    run();
    cluster.openPartitionsUpTo(5);
    send(1, 'SCALE', 'SCALE_UP', NO_KEY, { partitionCount: 5 });
    run();
    const restore = cluster.backUp();
    run();
    restore();
    run();

    cluster.heal();
    for (const partition of cluster.partitions) partition.loseLeaderAfter(Infinity);
    cluster.pass(60_000);
    set({}, 'RESUME');
    for (const id of ids()) create(id, 'b');
    for (const { key } of jobs()) onInstance('PROCESS_INSTANCE_SUSPENSION', 'RESUME', key);
    for (let left = jobs().length; left > 0; left--) {
      pollWithinLimit();
      active().forEach(complete);
      cluster.advance(1000);
    }
    expect(jobs()).toEqual([]);
    for (const id of ids()) create(id);
    expect(poll()).toHaveLength(maxActive);
    expect(cluster.partitions.flatMap(({ differences }) => differences)).toEqual([]);
  },
);
