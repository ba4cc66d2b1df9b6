/**
 * The allowlist for a caller who has a permission only through the role requester or clerk. It lists the changes that the task
 * list makes, with their fields (ADR 205). Every other command, operation and field is rejected, including any that are added
 * later.
 */
import type { CommandIntentOf, UserTaskAttributes, ValueOf, ValueType } from '@grevy/protocol';
import type { ReadyRoleId } from './ready-roles.js';

export const TASK_LIST_ROLES: readonly ReadyRoleId[] = ['requester', 'clerk'];

export interface AllowedCommand<Field = string> {
  /** The fields that the command may set. All other fields of the record must have their defaults. */
  readonly fields: readonly Field[];
  /** The values that `action` may have. Some clients spell out the default action. */
  readonly actions?: readonly string[];
}

const START = [
  'bpmnProcessId',
  'processDefinitionKey',
  'version',
  'tenantId',
  'variables',
  'idempotencyHash',
  'requestHash',
  'traceparent',
] as const;
const CHANGE = ['userTaskKey', 'expected'] as const;
const ASSIGNMENT = [...CHANGE, 'assignee'] as const;

export const TASK_LIST_COMMANDS: {
  readonly [V in ValueType]?: { readonly [Intent in CommandIntentOf<V>]?: AllowedCommand<keyof ValueOf<V>> };
} = {
  PROCESS_INSTANCE_CREATION: {
    CREATE: { fields: START },
    // The roles `requester` and `clerk` may wait for an instance's result. That reveals no data, because the gateway removes all
    // variables from the result for these roles.
    CREATE_WITH_AWAITING_RESULT: { fields: [...START, 'fetchVariables'] },
  },
  USER_TASK: {
    CLAIM: { fields: ASSIGNMENT, actions: ['claim', 'assign'] },
    ASSIGN: { fields: ASSIGNMENT, actions: ['assign'] },
    UPDATE: { fields: [...CHANGE, 'dueDate', 'followUpDate', 'priority'], actions: ['update'] },
    COMPLETE: {
      fields: [...CHANGE, 'variables', 'keptValues', 'maskedVariables', 'checksForm'],
      actions: ['complete'],
    },
  },
  // JOB COMPLETE is allowed, because gRPC clients complete a native user task with CompleteJob.
  JOB: { COMPLETE: { fields: ['variables'] } },
};

/**
 * The fields that a USER_TASK UPDATE may set when it hands a task over to a group. Such an update is recognized by a reserved
 * `action`, which only the gateway can set (ADR 205).
 */
export const TASK_LIST_GROUP_ASSIGNMENT: AllowedCommand<keyof ValueOf<'USER_TASK'>> = {
  fields: [...ASSIGNMENT, 'action', 'candidateGroupsList', 'candidateUsersList'],
};

/**
 * The REST operations of the task list that change data without an engine command. Each maps to the query parameters and metadata
 * fields that the caller may set.
 */
export const TASK_LIST_OPERATIONS: Readonly<Record<string, readonly string[]>> = {
  'POST /documents': ['storeId', 'fileName', 'contentType'],
};

export interface TaskRecipient {
  /** The recipient's username, or undefined if the recipient is a group. */
  readonly username: string | undefined;
  /** If the recipient is a user, the IDs of the user's groups. If it is a group, only that group's ID. */
  readonly groupIds: readonly string[];
}

/** Returns whether a clerk may assign the task to this recipient. A task that has candidates may go only to one of them. */
export function clerkMayAssign(
  task: Pick<UserTaskAttributes, 'candidateUsersList' | 'candidateGroupsList'>,
  { username, groupIds }: TaskRecipient,
): boolean {
  const { candidateUsersList: users, candidateGroupsList: groups } = task;
  if (users.length + groups.length === 0) return true;
  return (username !== undefined && users.includes(username)) || groupIds.some((id) => groups.includes(id));
}

/**
 * Builds the rejection reason for an action that the roles `requester` and `clerk` do not allow.
 * @param refused the forbidden action, as a phrase that completes "which cannot …"
 */
export function beyondTaskListReason(refused: string): string {
  return `Insufficient permissions: the caller has this permission only through the ready role 'requester' or 'clerk', which cannot ${refused}`;
}
