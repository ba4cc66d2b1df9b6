/** USER_TASK (spec 31 §2): a native user task, which the engine manages itself. A record has the key of the task. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { EMPTY_DOCUMENT } from '../json-text.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_2, STORED_ONLY_SINCE_2_1 } from '../schema/since.js';
import { expectedFields } from './expected-fields.js';

export const USER_TASK_PRIORITY = { min: 0, default: 50, max: 100 } as const;

/**
 * The reserved `action` of an UPDATE command that offers a task to a group. Such an update also removes the assignee, so the
 * task's `assigning` listeners run too (ADR 205).
 */
export const GROUP_ASSIGNMENT_ACTION = 'grevy:group-assignment';

/**
 * The `action` of the update that a migration makes to an open user task. That update sets the assignee, candidates and dates
 * from the new process definition (ADR 135).
 */
export const MIGRATION_ACTION = 'grevy:migration';

/**
 * The `action` of a USER_TASK UPDATED event that replaces the names of candidate groups with their IDs. A partition writes these
 * events after an upgrade (ADR 137).
 */
export const RESOLVE_GROUP_NAMES_ACTION = 'resolveGroupNames';

/**
 * The attributes that users and listeners can change. Empty strings and lists mean unset. Never add a field, because these fields
 * are stored in the middle of the USER_TASK value.
 */
export const userTaskAttributes = object((field) => ({
  assignee: field.identifier(''),
  candidateGroupsList: field.identifiers(),
  candidateUsersList: field.identifiers(),
  dueDate: field.identifier(''),
  followUpDate: field.identifier(''),
  priority: field.int(USER_TASK_PRIORITY.default),
}));
export type UserTaskAttributes = Infer<typeof userTaskAttributes>;
export type UserTaskAttribute = keyof UserTaskAttributes;

export const USER_TASK_ATTRIBUTES = userTaskAttributes.fields.map(([name]) => name as UserTaskAttribute);

export const userTask = object((field) => ({
  userTaskKey: field.key(NO_KEY),
  ...userTaskAttributes.describe(field),
  formKey: field.key(NO_KEY),
  externalFormReference: field.identifier(''),
  /** The task headers of the model, as a JSON object of strings. */
  customHeaders: field.document(EMPTY_DOCUMENT),
  /** The variables of a completion, or the variables that are being set on the task. */
  variables: field.document(EMPTY_DOCUMENT),
  /**
   * In commands, the names of the given attributes. In events, the names of the attributes that differ from the stored task,
   * which may include `variables`.
   */
  changedAttributes: field.identifiers(),
  /** The caller's free-form label for the action. */
  action: field.identifier(''),
  deniedReason: field.string(''),
  /** The time at which the task was created, in epoch milliseconds. */
  creationTimestamp: field.long(-1),
  bpmnProcessId: field.identifier(''),
  processDefinitionVersion: field.int(-1),
  processDefinitionKey: field.key(NO_KEY),
  processInstanceKey: field.key(NO_KEY),
  rootProcessInstanceKey: field.key(NO_KEY),
  elementId: field.identifier(''),
  elementInstanceKey: field.key(NO_KEY),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /** The tags of the process instance. */
  tags: field.identifiers(),
  /**
   * The masked values that the user has submitted unchanged in a form, keyed by JSON Pointer. It is set in a COMPLETE command.
   * The next field lists the names of the variables that are masked for that user (ADR 139).
   */
  keptValues: field.document(EMPTY_DOCUMENT, STORED_ONLY_SINCE_1_2),
  maskedVariables: field.identifiers(STORED_ONLY_SINCE_1_2),
  expected: expectedFields(field),
  /** Whether a COMPLETE command is checked against the task's form, whatever its sender's role is. */
  checksForm: field.boolean(false, STORED_ONLY_SINCE_2_1),
}));
export type UserTaskValue = Infer<typeof userTask>;

export const userTaskIntents = {
  CREATING: event(0),
  CREATED: event(1),
  COMPLETE: command(2),
  COMPLETING: event(3),
  COMPLETED: event(4),
  CANCELING: event(5),
  CANCELED: event(6),
  ASSIGN: command(7),
  ASSIGNING: event(8),
  ASSIGNED: event(9),
  CLAIM: command(10),
  UPDATE: command(11),
  UPDATING: event(12),
  UPDATED: event(13),
  MIGRATED: event(14),
  COMPLETE_TASK_LISTENER: command(15),
  DENY_TASK_LISTENER: command(16),
  COMPLETION_DENIED: event(17),
  CORRECTED: event(18),
  ASSIGNMENT_DENIED: event(19),
  CLAIMING: event(20),
  UPDATE_DENIED: event(21),
} as const;

/** The attributes as clients send them. An undefined attribute stays unchanged, and an empty string or list clears it. */
export interface GivenUserTaskAttributes {
  readonly assignee?: string | undefined;
  readonly candidateGroups?: readonly string[] | undefined;
  readonly candidateUsers?: readonly string[] | undefined;
  readonly dueDate?: string | undefined;
  readonly followUpDate?: string | undefined;
  readonly priority?: number | undefined;
}

/** Converts a client's attributes to their record form, and lists the names of the attributes that were given. */
export function givenAttributes(given: GivenUserTaskAttributes): {
  readonly attributes: UserTaskAttributes;
  readonly names: readonly string[];
} {
  const renamed = {
    ...given,
    candidateGroupsList: given.candidateGroups,
    candidateUsersList: given.candidateUsers,
  };
  const names = USER_TASK_ATTRIBUTES.filter((name) => renamed[name] !== undefined);
  return {
    attributes: userTaskAttributes.create(Object.fromEntries(names.map((name) => [name, renamed[name]]))),
    names,
  };
}

/**
 * Converts a task's date to epoch milliseconds, or to null if it is not set. The offset may lack minutes, and may be followed by
 * a time zone name.
 */
export function epochMsOfTaskDate(date: string): number | null {
  const epochMs = Date.parse(
    date
      .replace(/\[.*/, '')
      .replace(/[+-]\d\d$/, '$&:00')
      .toUpperCase(),
  );
  return Number.isNaN(epochMs) ? null : epochMs;
}

/** The state that the REST API shows for a user task after each event. CORRECTED leaves the state unchanged. */
export const USER_TASK_STATE_AFTER = {
  CREATING: 'CREATING',
  CREATED: 'CREATED',
  ASSIGNING: 'ASSIGNING',
  CLAIMING: 'ASSIGNING',
  ASSIGNED: 'CREATED',
  ASSIGNMENT_DENIED: 'CREATED',
  UPDATING: 'UPDATING',
  UPDATED: 'CREATED',
  UPDATE_DENIED: 'CREATED',
  COMPLETING: 'COMPLETING',
  COMPLETED: 'COMPLETED',
  COMPLETION_DENIED: 'CREATED',
  CANCELING: 'CANCELING',
  CANCELED: 'CANCELED',
  MIGRATED: 'CREATED',
} as const;
