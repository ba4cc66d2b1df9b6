// The inbox of a task list: its views, its order, the case of each task, and its search line.
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';

const MODEL = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="d">
  <process id="claim" name="Expense claim" isExecutable="true">
    <startEvent id="start" /><sequenceFlow id="flow" sourceRef="start" targetRef="check" />
    <userTask id="check" name="Check the claim"><extensionElements>
      <zeebe:userTask />
      <zeebe:assignmentDefinition assignee="=assignee" candidateGroups="=groups" candidateUsers="=users" />
      <zeebe:taskSchedule dueDate="=due" followUpDate="=later" />
      <zeebe:priorityDefinition priority="=priority" />
    </extensionElements></userTask>
  </process>
</definitions>`;
const [PAST, SOON, FAR] = ['2001', '2101', '2102'].map((year) => `${year}-01-01T00:00:00Z`);
const DEFAULTS = { assignee: null, groups: [], users: [], due: null, later: null, priority: 50 };

let api;
const inbox = async (request) =>
  send(api, 'POST', '/grevy/inbox/search', { body: { username: 'mara', groups: ['sales'], ...request } });
const cases = async (request) => (await inbox(request)).body.items.map(({ caseName }) => caseName);

beforeAll(async () => {
  api = await startEmbeddedApi({ maskedVariables: ['secretId'] });
  await deployed(api, MODEL);
  const start = (variables, rest = {}) =>
    send(api, 'POST', '/process-instances', {
      body: { processDefinitionId: 'claim', variables: { ...DEFAULTS, ...variables }, ...rest },
    });
  await start({ claimId: 'undated', assignee: 'mara' });
  await start({ claimId: 'far', assignee: 'mara', due: FAR });
  await start({ claimId: 'soon', assignee: 'mara', due: SOON });
  await start({ claimId: 'urgent', assignee: 'mara', priority: 90 });
  await start({ claimId: 'overdue', assignee: 'mara', due: PAST, priority: 10 });
  await start({ claimId: 'snoozed', assignee: 'mara', later: SOON });
  await start({ claimId: 'unused', groups: ['sales'], priority: 4, taskContextDisplayName: 'Jörg Müller' });
  await start({ claimId: 'unused', users: ['mara'], priority: 3 }, { businessId: 'B-17' });
  await start({ claimId: 'anybody', priority: 2, later: PAST });
  await start({
    secretId: 'top-secret',
    groups: ['sales'],
    priority: 1,
    taskContextDisplayName: 'Of top-secret',
  });
  await start({ claimId: 'other group', groups: ['support'] });
  await start({ claimId: 'taken', groups: ['sales'], assignee: 'ines' });
  await vi.waitFor(async () => expect(await cases({ view: 'all' })).toHaveLength(12), 20_000);
});
afterAll(() => api.stop());

it('lists overdue tasks first, then by priority and due date', async () => {
  expect(await cases({ view: 'mine' })).toEqual(['overdue', 'urgent', 'soon', 'far', 'undated']);
  expect((await inbox({ limit: 2 })).body).toMatchObject({
    items: [{ caseName: 'overdue' }, { caseName: 'urgent' }],
    hasMore: true,
    counts: { mine: { totalItems: 5 }, groups: { totalItems: 4 }, later: { totalItems: 1 } },
  });
});

it('offers the free tasks of own groups, of oneself and of nobody, each with its case unless that is masked', async () => {
  expect(await cases({ view: 'groups' })).toEqual(['Jörg Müller', 'B-17', 'anybody', null]);
  expect(await cases({ view: 'later' })).toEqual(['snoozed']);
});

it(
  'finds tasks by a part of their case, name or process, but not by a masked value',
  { tags: 'long' },
  async () => {
    expect(await cases({ view: 'all', search: 'jörg müll' })).toEqual(['Jörg Müller']);
    expect(await cases({ view: 'all', search: 'mÜLLer CHECK' })).toEqual(['Jörg Müller']);
    expect(await cases({ view: 'all', search: 'b-17' })).toEqual(['B-17']);
    expect(await cases({ view: 'all', search: 'URG' })).toEqual(['urgent']);
    expect(await cases({ view: 'mine', search: 'expense' })).toHaveLength(5);
    expect(await cases({ view: 'all', search: '*' })).toEqual([]);
    expect(await cases({ view: 'all', search: 'top-s' })).toEqual([]);
  },
);

it('sorts by the due date, the age or the priority', async () => {
  expect((await cases({ sort: 'dueDate' })).slice(0, 3)).toEqual(['overdue', 'soon', 'far']);
  expect(await cases({ sort: 'priority' })).toEqual(['urgent', 'soon', 'far', 'undated', 'overdue']);
  const dates = async (sort) => (await inbox({ sort })).body.items.map(({ task }) => task.creationDate);
  const oldestFirst = (await dates('urgency')).sort();
  expect(await dates('oldest')).toEqual(oldestFirst);
  expect(await dates('newest')).toEqual(oldestFirst.reverse());
});

it('has every task on exactly one page, also behind the overdue ones', { tags: 'long' }, async () => {
  const pages = await Promise.all([0, 1, 2, 3, 4, 5].map((from) => inbox({ from, limit: 1 })));
  expect(pages.flatMap(({ body }) => body.items.map(({ caseName }) => caseName))).toEqual(await cases({}));
  expect(pages.map(({ body }) => body.total.totalItems)).toEqual(Array(6).fill(5));
  expect(await inbox({ from: -1 })).toMatchObject({ status: 400 });
});

it.each([
  [{ processDefinitionId: 'claim', taskName: 'Check the claim', minPriority: 75 }, ['urgent']],
  [{ processDefinitionId: 'other' }, []],
  [{ taskName: 'check' }, []],
  [{ candidateGroup: 'sales', hasAssignee: true }, ['taken']],
  [{ hasCandidateGroup: false, hasAssignee: false, maxPriority: 2 }, ['anybody']],
  [{ assignee: 'ines' }, ['taken']],
  [{ isOverdue: true }, ['overdue']],
  [{ isOverdue: false, dueBefore: FAR }, ['soon']],
])('filters by %j', async (filter, expected) => {
  expect(await cases({ view: 'all', filter })).toEqual(expected);
});

it('counts the open tasks of each group and of its assignees', async () => {
  const { groups, tasks } = (await send(api, 'GET', '/grevy/workload')).body;
  expect(groups).toMatchObject([
    {
      candidateGroup: null,
      open: 8,
      unassigned: 2,
      overdue: 1,
      assignees: [{ assignee: 'mara', open: 6, overdue: 1 }],
    },
    {
      candidateGroup: 'sales',
      open: 3,
      unassigned: 2,
      overdue: 0,
      assignees: [{ assignee: 'ines', open: 1 }],
    },
    { candidateGroup: 'support', open: 1, unassigned: 1, assignees: [] },
  ]);
  const [oldest] = (await inbox({ view: 'all', sort: 'oldest', filter: { candidateGroup: 'sales' } })).body
    .items;
  expect(groups[1].oldestCreationDate).toBe(oldest.task.creationDate);
  expect(tasks).toEqual([
    { processDefinitionId: 'claim', processName: 'Expense claim', taskName: 'Check the claim', open: 12 },
  ]);
});

it('names and finds the cases of process instances by the same rule', async () => {
  const list = async (body) => (await send(api, 'POST', '/grevy/process-instances/search', { body })).body;
  const namesIn = ({ items }) => items.map(({ caseName }) => caseName).sort();
  const all = await list({});
  expect(namesIn(all)).toEqual((await cases({ view: 'all' })).sort());
  expect(all.caseSearch).toBeNull();

  const found = await list({ caseName: 'MÜLLER jörg' });
  expect(namesIn(found)).toEqual(['Jörg Müller']);
  expect(found.caseSearch).toEqual({
    processInstanceKeys: [found.items[0].processInstanceKey],
    isComplete: true,
  });
  expect(namesIn(await list({ caseName: 'müller', filter: { state: 'COMPLETED' } }))).toEqual([]);
  expect(namesIn(await list({ caseName: 'secret' }))).toEqual([]);
});

it('finds parts of values, says where, and lists chosen variables under the masks', async () => {
  const list = async (body) => (await send(api, 'POST', '/grevy/process-instances/search', { body })).body;
  const found = await list({ contains: 'muller SALE', variableNames: ['groups', 'claimId', 'missing'] });
  const [{ processInstanceKey, caseName }] = found.items;
  expect([found.page.totalItems, caseName]).toEqual([1, 'Jörg Müller']);
  expect(found.valueSearch).toEqual({
    searchedInstances: 12,
    matches: [
      { processInstanceKey, name: 'taskContextDisplayName', text: 'Jörg Müller' },
      { processInstanceKey, name: 'groups', text: 'sales' },
    ],
  });
  expect(found.variables).toEqual([
    { processInstanceKey, name: 'groups', text: '["sales"]' },
    { processInstanceKey, name: 'claimId', text: 'unused' },
  ]);
  expect((await list({ contains: 'unused', caseName: 'b-1' })).items).toMatchObject([{ caseName: 'B-17' }]);

  expect(await list({ contains: 'p-secr' })).toEqual(await list({ contains: 'nowhere' }));
  const filter = { variables: [{ name: 'priority', value: '1' }] };
  const { variables } = await list({
    filter,
    variableNames: ['secretId', 'secretId.a', 'taskContextDisplayName'],
  });
  expect(variables.map(({ text }) => text)).toEqual(
    Array(3).fill(expect.stringMatching(/^(Of )?\(hidden\)$/)),
  );
});

it('exports the instances that contain a word, and rejects the word in the filter of a change', async () => {
  const body = { contains: 'muller', format: 'jsonl', variableNames: ['priority'] };
  // Only a file of one line is JSON.
  const { body: row } = await send(api, 'POST', '/grevy/history/export/instances', { body });
  expect(row).toMatchObject({ variables: { priority: 4 } });
  const change = { filter: { processDefinitionId: 'claim', contains: 'muller' } };
  expect(await send(api, 'POST', '/process-instances/cancellation', { body: change })).toMatchObject({
    status: 400,
  });
});

it('says that the instance of a task is suspended', async () => {
  const [{ task }] = (await inbox({ view: 'later' })).body.items;
  const suspendedAfter = async (change) => {
    await send(api, 'POST', `/process-instances/${task.processInstanceKey}/${change}`);
    const { items } = (await inbox({ view: 'all' })).body;
    const one = (await send(api, 'GET', `/grevy/inbox/${task.userTaskKey}`)).body;
    return [...items, one].filter(({ isSuspended }) => isSuspended).map(({ caseName }) => caseName);
  };
  expect(await suspendedAfter('suspension')).toEqual(['snoozed', 'snoozed']);
  expect(await suspendedAfter('resumption')).toEqual([]);
});

it('moves a completed task to the view done', async () => {
  const [{ task }] = (await inbox({ view: 'later' })).body.items;
  await send(api, 'POST', `/user-tasks/${task.userTaskKey}/completion`);
  await expect.poll(() => cases({ view: 'done' })).toEqual(['snoozed']);
  expect((await send(api, 'GET', `/grevy/inbox/${task.userTaskKey}`)).body.caseName).toBe('snoozed');
});

it('rejects a limit that is too large', async () => {
  expect(await inbox({ limit: 1_001 })).toMatchObject({ status: 400 });
});

it('counts a task once for each of its groups, hides a masked one, and leaves out the ended tasks', async () => {
  const variables = { ...DEFAULTS, secretId: 'top-secret', groups: ['top-secret', 'support', 'support'] };
  await send(api, 'POST', '/process-instances', { body: { processDefinitionId: 'claim', variables } });
  const counts = async () =>
    (await send(api, 'GET', '/grevy/workload')).body.groups.map((each) => [each.candidateGroup, each.open]);
  await expect.poll(counts).toEqual([
    [null, 7],
    ['sales', 3],
    ['support', 2],
    ['(hidden)', 1],
  ]);
});
