// A notification as the channels get it.
import { taskNotice } from '../src/tasks/task-notice.js';

export const SETTINGS = { language: 'en', tasklistUrl: 'https://example.com/tasklist' } as const;

export const EVENT = {
  kind: 'new',
  taskKey: '2251799813685260',
  position: 17,
  atMs: 0,
  assignee: '',
} as const;

export function detailsOf({
  caseName = 'Lisbon',
  mailboxes = [{ name: 'Ana', address: 'ana@example.com' }],
  ...task
} = {}) {
  return {
    caseName,
    addresseeNames: task.assignee ? [task.assignee] : (task.candidateGroups ?? ['sales']),
    recipients: { mailboxes, unreachable: [] },
    task: {
      userTaskKey: EVENT.taskKey,
      name: 'Approve',
      elementId: 'approve',
      processName: 'Expenses',
      processDefinitionId: 'expenses',
      assignee: null,
      candidateUsers: [],
      candidateGroups: ['sales'],
      creationDate: '2026-03-01T10:00:00.000Z',
      dueDate: null,
      ...task,
    },
  };
}

export const noticeOf = (details = detailsOf(), kind = 'new', language = 'en') =>
  taskNotice({ ...EVENT, kind }, details, { ...SETTINGS, language });
