/** The attributes of a user task that updates and corrections change (spec 31 §2, §4). */
import { parseDateTime } from '@grevy/bpmn';
import {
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

export function differingAttributes(a: UserTaskAttributes, b: UserTaskAttributes): readonly string[] {
  return USER_TASK_ATTRIBUTES.filter((name) => JSON.stringify(a[name]) !== JSON.stringify(b[name]));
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
