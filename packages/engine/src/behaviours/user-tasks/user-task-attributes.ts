/** The attributes of a user task that updates and corrections change (spec 31 §2, §4). */
import { parseDateTime } from '@grevy/bpmn';
import {
  epochMsOfTaskDate,
  type RestoredElement,
  USER_TASK_ATTRIBUTES,
  USER_TASK_PRIORITY,
  type UserTaskAttributes,
  type UserTaskValue,
} from '@grevy/protocol';

/** Returns a copy of the task with the named attributes taken from `source`. */
export function withAttributes(
  task: UserTaskValue,
  source: UserTaskAttributes,
  names: readonly string[],
): UserTaskValue {
  const given = USER_TASK_ATTRIBUTES.filter((name) => names.includes(name));
  return { ...task, ...Object.fromEntries(given.map((name) => [name, source[name]])) };
}

/** Returns a new task with the attributes that it had in the instance that is being restarted. */
export function withRestoredAttributes(
  created: UserTaskValue,
  { assignee, tasks: [task = created], keptAttributes }: RestoredElement,
): UserTaskValue {
  // The history has a follow-up date without its offset, so the model's text is kept if it means the same time.
  const isSameFollowUp = epochMsOfTaskDate(created.followUpDate) === epochMsOfTaskDate(task.followUpDate);
  const names = keptAttributes.filter((name) => name !== 'followUpDate' || !isSameFollowUp);
  return withAttributes({ ...created, assignee: assignee || created.assignee }, task, names);
}

export function differingAttributes(a: UserTaskAttributes, b: UserTaskAttributes): readonly string[] {
  return USER_TASK_ATTRIBUTES.filter((name) => JSON.stringify(a[name]) !== JSON.stringify(b[name]));
}

/** Clients read the dates of a task in a normalized form, so a condition compares them as points in time. */
export function meaningOfAttribute(name: string, value: unknown): unknown {
  return name === 'dueDate' || name === 'followUpDate' ? epochMsOfTaskDate(String(value)) : value;
}

/** Validates the attributes that a client has sent. Returns the reason for a rejection, or undefined if they are valid. */
export function attributeViolation(attributes: UserTaskAttributes): string | undefined {
  const { min, max } = USER_TASK_PRIORITY;
  if (attributes.priority < min || attributes.priority > max)
    return `the priority must be between ${min} and ${max}, and was ${attributes.priority}`;
  for (const name of ['dueDate', 'followUpDate'] as const) {
    if (attributes[name] !== '' && !parseDateTime(attributes[name]).ok)
      return `${name} must be a date and time with an offset, such as 2026-03-02T15:35:00+02:00, and was '${attributes[name]}'`;
  }
  return undefined;
}
