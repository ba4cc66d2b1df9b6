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

it('never repeats a completion without its condition', async () => {
  const detail = 'Request property [expectedVariables] is unknown; known are: variables, action, keptValues.';
  const requests = serve(() => rejected(400, detail));
  const body = { variables: { a: 1 }, expectedVariables: { a: '' } };
  await expect(complete({ userTaskKey: '7' }, body)).rejects.toThrow(detail);
  expect(requests.map((request) => request.body)).toEqual([body]);
});

it('leaves a draft to the tab that has saved it last, even if no event says so', async () => {
  const [first, second] = [
    await renderHook(useDraft, 'ana', 'review'),
    await renderHook(useDraft, 'ana', 'review'),
  ];
  second.current.save({ data: { a: 2 } });
  first.current.save({ data: { a: 1 } });
  first.current.remove();
  await first.rerender('ana', 'review');
  expect(first.current.isTakenOver).toBe(true);
  first.current.takeBack();
  await first.rerender('ana', 'review');
  expect(first.current).toMatchObject({ isTakenOver: false, restored: { data: { a: 2 } } });
});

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
