// The requests with which Tasklist changes a task, and what it says about a draft that it cannot keep.
import { rejected, renderHook, serve } from './mock-page.js';
import { expect, it } from 'vitest';
import { assign, assignToGroup, claim, complete, unassign, update } from '../src/tasklist/commands.js';
import { useDraft } from '../src/tasklist/drafts.js';

it.each([
  [claim, 'ana', 'POST /user-tasks/7/assignment', { assignee: 'ana', allowOverride: false }],
  [assign, 'ana', 'POST /user-tasks/7/assignment', { assignee: 'ana', expected: { assignee: 'ben' } }],
  [
    assignToGroup,
    'sales',
    'POST /grevy/user-tasks/7/group-assignment',
    { groupId: 'sales', expected: { assignee: 'ben', candidateUsers: [] } },
  ],
  [unassign, undefined, 'DELETE /user-tasks/7/assignee?expectedAssignee=ben', undefined],
  [update, { dueDate: '' }, 'PATCH /user-tasks/7', { changeset: { dueDate: '' }, expected: { dueDate: '' } }],
  [complete, { variables: { a: 1 } }, 'POST /user-tasks/7/completion', { variables: { a: 1 } }],
])('sends one request for a change (%#)', async (change, argument, line, body) => {
  const requests = serve(() => ({}));
  await change(
    { userTaskKey: '7', assignee: 'ben', candidateUsers: [], candidateGroups: ['(hidden)'], dueDate: null },
    argument,
  );
  expect(requests.map((request) => [request.line, request.body])).toEqual([[line, body]]);
});

it.each([
  [400, 'Request property [expectedVariables] is unknown; known are: variables, action, keptValues.', 2],
  [409, "Expected to change user task with key '7' as it was read, but these have changed since: a", 1],
])(
  'repeats a completion without its condition only for a gateway of 1.7 (%i)',
  async (status, detail, count) => {
    const requests = serve(() => rejected(status, detail));
    const bodies = [{ variables: { a: 1 }, expectedVariables: { a: '' } }, { variables: { a: 1 } }];
    await expect(complete({ userTaskKey: '7' }, bodies[0])).rejects.toThrow(detail);
    expect(requests.map(({ body }) => body)).toEqual(bodies.slice(0, count));
  },
);

it('says that a draft is not saved once the storage is full', async () => {
  const draft = await renderHook(useDraft, 'ana', 'review');
  const statusAfterSaving = async () => {
    draft.current.save({});
    await draft.rerender('ana', 'review');
    return draft.current.status;
  };
  expect(await statusAfterSaving()).toBe('saved');
  localStorage.setItem = () => {
    throw new Error('Full');
  };
  expect(await statusAfterSaving()).toBe('unsaved');
});
