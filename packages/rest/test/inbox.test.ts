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

it('finds tasks by a part of their case, name or process, but not by a masked value', async () => {
  expect(await cases({ view: 'all', search: 'jörg müll' })).toEqual(['Jörg Müller']);
  expect(await cases({ view: 'all', search: 'b-17' })).toEqual(['B-17']);
  expect(await cases({ view: 'all', search: 'URG' })).toEqual(['urgent']);
  expect(await cases({ view: 'mine', search: 'expense' })).toHaveLength(5);
  expect(await cases({ view: 'all', search: '*' })).toEqual([]);
  expect(await cases({ view: 'all', search: 'top-s' })).toEqual([]);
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
