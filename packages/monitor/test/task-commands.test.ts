// The requests with which Tasklist changes a task, and what it says about a draft that it cannot keep.
import { renderHook, serve } from './mock-page.js';
import { expect, it } from 'vitest';
import { assign, assignToGroup, claim, complete, unassign, update } from '../src/tasklist/commands.js';
import { useDraft } from '../src/tasklist/drafts.js';

it.each([
  [claim, 'ana', 'POST /user-tasks/7/assignment', { assignee: 'ana', allowOverride: false }],
  [assign, 'ana', 'POST /user-tasks/7/assignment', { assignee: 'ana' }],
  [assignToGroup, 'sales', 'POST /grevy/user-tasks/7/group-assignment', { groupId: 'sales' }],
  [unassign, undefined, 'DELETE /user-tasks/7/assignee', undefined],
  [update, { dueDate: '' }, 'PATCH /user-tasks/7', { changeset: { dueDate: '' } }],
  [complete, { variables: { a: 1 } }, 'POST /user-tasks/7/completion', { variables: { a: 1 } }],
])('sends one request for a change (%#)', async (change, argument, line, body) => {
  const requests = serve(() => ({}));
  await change({ userTaskKey: '7' }, argument);
  expect(requests.map((request) => [request.line, request.body])).toEqual([[line, body]]);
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
