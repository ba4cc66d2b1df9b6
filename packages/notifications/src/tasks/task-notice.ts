/** Formats a task event as a notice. Names come from models and variables, so each is reduced to one line of plain text. */
import { labelled, type Notice, oneLine } from '../channels/notice.js';
import type { MessageSettings } from '../settings.js';
import { TEXTS } from '../texts.js';
import { idOfEvent, type TaskEvent } from './task-event.js';
import type { TaskDetails } from './task-source.js';

export function taskNotice(event: TaskEvent, details: TaskDetails, settings: MessageSettings): Notice {
  const { task, caseName, addresseeNames } = details;
  const { headlines, introductions, labels, openTask } = TEXTS[settings.language];
  const names = [taskName(details), oneLine(caseName ?? '')].filter((name) => name !== '');
  const facts = processAndDueDate(details, settings);
  return {
    // The notification's ID includes the task's creation time. The key alone would not be unique, because a new installation
    // issues the same keys again.
    id: `${idOfEvent(event)}-${Date.parse(task.creationDate).toString(36)}`,
    type: `grevy.task.${event.kind}`,
    atMs: event.kind === 'overdue' ? event.dueMs : event.atMs,
    headline: `${headlines[event.kind]}: ${names.join(' – ')}`,
    emailLines: [
      introductions[event.kind],
      '',
      ...labelled(labels.task, taskName(details)),
      ...labelled(labels.case, caseName),
      ...facts,
    ],
    // A chat channel has many readers, so the chat text names the task's assignee or candidates.
    chatLines: [
      ...facts,
      ...labelled(task.assignee === null ? labels.candidates : labels.assignee, addresseeNames.join(', ')),
    ],
    link: { label: openTask, url: `${settings.tasklistUrl}/${task.userTaskKey}` },
    data: dataOf(details),
  };
}

/**
 * Returns the task's data for a webhook. The fields are listed explicitly, so that a future API field is not sent to a third
 * party by accident.
 */
function dataOf({ task, caseName }: TaskDetails): object {
  return {
    caseName,
    task: {
      userTaskKey: task.userTaskKey,
      name: task.name,
      elementId: task.elementId,
      assignee: task.assignee,
      candidateUsers: task.candidateUsers,
      candidateGroups: task.candidateGroups,
      priority: task.priority,
      dueDate: task.dueDate,
      processName: task.processName,
      processDefinitionId: task.processDefinitionId,
      processInstanceKey: task.processInstanceKey,
      tenantId: task.tenantId,
    },
  };
}

function taskName({ task }: TaskDetails): string {
  return oneLine(task.name ?? '') || task.elementId;
}

/** Returns the lines for the process and the due date. The date is shown in the server's time zone, with the zone's name. */
function processAndDueDate({ task }: TaskDetails, { language }: MessageSettings): readonly string[] {
  const { labels, locale } = TEXTS[language];
  const dueDate =
    task.dueDate &&
    new Date(task.dueDate).toLocaleString(locale, {
      year: 'numeric',
      month: 'long',
      day: 'numeric',
      hour: '2-digit',
      minute: '2-digit',
      timeZoneName: 'short',
    });
  return [
    ...labelled(labels.process, task.processName || task.processDefinitionId),
    ...labelled(labels.dueDate, dueDate),
  ];
}
