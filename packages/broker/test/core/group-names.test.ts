// Every partition replaces the names of candidate groups by IDs, once for each task (ADR 137).
import { FEATURE_LEVELS, NO_JOB_RESULT, NO_KEY, userTaskOfHeaders } from '@grevy/protocol';
import { seededRandom } from '@grevy/runtime';
import { expect, it, onTestFinished } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { ReplicatedCluster } from './replicated-cluster.js';

const MODELS = modelToXml(`process native
  s1: startEvent
  t1: userTask native=true candidateGroups="=groups"
  f1: s1 -> t1
process job
  s2: startEvent
  t2: userTask candidateGroups="=groups"
  f2: s2 -> t2
process guarded
  s3: startEvent
  t3: userTask native=true candidateGroups="=groups" taskListeners=updating:check
  f3: s3 -> t3`);

function clusterOf({ settings = {} } = {}) {
  const random = seededRandom(1);
  const cluster = new ReplicatedCluster(
    2,
    (below) => Math.floor(random() * below),
    undefined,
    40_000,
    settings,
  );
  onTestFinished(() => expect(cluster.partitions.flatMap(({ differences }) => differences)).toEqual([]));
  const [first, second] = cluster.partitions;
  first.deploy([{ resourceName: 'tasks.bpmn', resource: Buffer.from(MODELS) }]);
  cluster.deliver();
  const change = (intent: string, groupId: string, name = groupId) => {
    first.send('GROUP', intent, NO_KEY, { groupId, name });
    cluster.deliver();
  };
  return { cluster, first, second, change };
}

function startTask(partition, processId: string, groups: readonly string[]) {
  partition.create(processId, JSON.stringify({ groups }));
  const { userTasks, jobs } = partition.state;
  const key = [...(processId === 'job' ? jobs : userTasks.native).keys()].at(-1);
  const changedAttributes = ['candidateGroupsList'];
  return {
    get groups() {
      const { userTasks, jobs } = partition.state;
      const task = userTasks.native.get(key)?.value ?? userTasks.jobAttributes.get(key);
      return (task ?? userTaskOfHeaders(jobs.get(key).value.customHeaders)).candidateGroupsList;
    },
    update: (candidateGroupsList: readonly string[]) =>
      partition.send('USER_TASK', 'UPDATE', key, { candidateGroupsList, changedAttributes }),
    completeListener(result: object) {
      const listener = [...partition.state.jobs.entries()].find(
        ([, { value }]) =>
          value.jobKind === 'TASK_LISTENER' && userTaskOfHeaders(value.customHeaders).userTaskKey === key,
      );
      expect(
        partition.send('JOB', 'COMPLETE', listener[0], { result: { ...NO_JOB_RESULT, ...result } })?.kind,
      ).toBe('accepted');
    },
  };
}

tableTest(['native', 'job'])('lets an ID win over a name, and resolves a %s task only once', (kind) => {
  const { cluster, change } = clusterOf();
  change('CREATE', 'board', 'The board');
  change('CREATE', 'team', 'Team');
  change('UPDATE', 'team', 'board');
  change('CREATE', 'north', 'Sales');
  change('CREATE', 'south', 'Sales');
  const given = ['board', 'The board', 'Sales', 'Team', 'the board'];
  const tasks = cluster.partitions.map((partition) => startTask(partition, kind, given));
  change('UPDATE', 'team', 'Team');
  change('CREATE', 'The board');
  change('DELETE', 'south');
  for (const task of tasks) expect(task.groups).toEqual(['board', 'Sales', 'Team', 'the board']);
  for (const partition of cluster.partitions)
    expect(startTask(partition, kind, given).groups).toEqual([
      'board',
      'The board',
      'north',
      'team',
      'the board',
    ]);
});

it('counts a group that only a role or an authorization names as an existing ID', () => {
  const { first, second, change } = clusterOf();
  const ofToken = { entityType: 'GROUP', entityId: 'board', isExternal: true };
  first.send('ROLE', 'ADD_ENTITY', NO_KEY, { roleId: 'task-worker', ...ofToken });
  first.send('AUTHORIZATION', 'CREATE', NO_KEY, { ownerType: 'GROUP', ownerId: 'audit', isExternal: true });
  change('CREATE', 'one', 'board');
  change('CREATE', 'two', 'audit');
  expect(startTask(second, 'native', ['board', 'audit']).groups).toEqual(['board', 'audit']);
});

it('resolves what an update or a correction adds, and not what the task had before', () => {
  const { second, change } = clusterOf();
  const [job, guarded] = ['job', 'guarded'].map((kind) => startTask(second, kind, ['Later']));
  for (const name of ['Later', 'Sales', 'Legal']) change('CREATE', name.toLowerCase(), name);
  job.update(['Later', 'Sales']);
  expect(job.groups).toEqual(['Later', 'sales']);
  guarded.update(['Later', 'Sales']);
  const corrections = { ...NO_JOB_RESULT.corrections, candidateGroupsList: ['Later', 'sales', 'Legal'] };
  guarded.completeListener({ corrections, correctedAttributes: ['candidateGroupsList'] });
  expect(guarded.groups).toEqual(['Later', 'sales', 'legal']);
});

it('gives the names to a partition that is added', () => {
  const { cluster, first, change } = clusterOf();
  change('CREATE', 'sales', 'Sales');
  cluster.openPartitionsUpTo(3);
  first.send('SCALE', 'SCALE_UP', NO_KEY, { partitionCount: 3 });
  change('CREATE', 'legal', 'Legal');
  expect(startTask(cluster.partition(3), 'native', ['Sales', 'Legal']).groups).toEqual(['sales', 'legal']);
});

it('forgets the names in a purge', () => {
  const { cluster, first, second, change } = clusterOf();
  change('CREATE', 'sales', 'Sales');
  first.send('PURGE', 'PURGE', NO_KEY, {});
  cluster.deliver();
  expect(second.state.groupNames.idOfName('Sales')).toBeUndefined();
  change('CREATE', 'new', 'Sales');
  expect(second.state.groupNames.idOfName('Sales')).toBe('new');
});

it('keeps the names if their resolution is switched off', () => {
  const { second, change } = clusterOf({ settings: { resolvesGroupNames: false } });
  change('CREATE', 'sales', 'Sales');
  expect(startTask(second, 'native', ['Sales']).groups).toEqual(['Sales']);
});

it('resolves the open tasks of an older version once', { tags: 'long' }, () => {
  const { cluster, first, second, change } = clusterOf();
  // The tasks are older than the groups, so they keep the names, as all tasks of that version did.
  const given = ['Sales', 'board', 'Later'];
  const tasks = Array.from({ length: 24 }, (_, index) =>
    startTask(index < 2 ? first : second, index % 2 === 0 ? 'native' : 'job', given),
  );
  const changing = [startTask(second, 'guarded', given), startTask(second, 'guarded', ['other'])];
  changing[0].update(['other']);
  changing[1].update(given);
  change('CREATE', 'team', 'board');
  // They fill several pages, and the ID that has to win is on the last one.
  for (let index = 0; index < 12; index += 1) change('CREATE', `g${index}`, 'x'.repeat(1_000) + index);
  change('CREATE', 'board');
  change('CREATE', 'sales', 'Sales');

  for (const partition of cluster.partitions) partition.restartOnLogOf(FEATURE_LEVELS.ENGINE_OF_8_9);
  first.loseLeaderAfter(2);
  second.loseLeaderAfter(3);
  cluster.pass(5_000);
  changing[0].completeListener({ denied: true });
  changing[1].completeListener({});
  change('CREATE', 'later', 'Later');
  first.loseLeader();
  cluster.pass(2_000);
  for (const task of [...tasks, ...changing]) expect(task.groups).toEqual(['sales', 'board', 'Later']);
  const countOf = (intent: string) => second.records.filter((each) => each.intent === intent).length;
  expect(Math.min(countOf('CHANGED'), countOf('RESOLVED'))).toBeGreaterThan(2);
});
