/** Assigns, updates and completes user tasks (spec 31 §4). A command responds only after the task's listeners have completed. */
import {
  ALL_PERMISSIONS,
  EMPTY_DOCUMENT,
  givenAttributes,
  GROUP_ASSIGNMENT_ACTION,
  type GivenUserTaskAttributes,
  type InputOf,
  perResource,
  VALUE_TYPES,
} from '@grevy/protocol';
import { mayHaveHiddenPart } from '@grevy/protocol/masked-placeholder';
import { type Caller, withAccess } from '../caller.js';
import type { CommandServices, UnaryCommand } from '../command.js';
import { invalidArgument } from '../errors.js';
import { keptInPlace } from './kept-in-place.js';
import type { GivenKey } from '../given-key.js';
import { areUsersStored } from '../identity/management-rules.js';
import type { GatewaySettings } from '../settings.js';
import { parseNewVariables, parseVariables } from '../variables.js';

interface UserTaskRequest {
  readonly userTaskKey: GivenKey;
  /** A free-form name for the caller's action. The engine has a default for each command. */
  readonly action?: string | undefined;
  /** The attributes as the caller has read them. The engine rejects an assignment or an update if one of them has changed since. */
  readonly expected?: GivenUserTaskAttributes | undefined;
}

export interface AssignUserTask extends UserTaskRequest {
  readonly assignee: string;
  /**
   * Whether an existing assignee may be replaced. If false, the command is a claim, which is rejected if somebody else has the
   * task.
   */
  readonly allowOverride: boolean;
}

export interface UpdateUserTask extends UserTaskRequest {
  readonly changeset: Omit<GivenUserTaskAttributes, 'assignee'>;
}

export interface AssignUserTaskToGroup extends Omit<UserTaskRequest, 'action'> {
  readonly groupId: string;
}

export interface CompleteUserTask extends UserTaskRequest {
  readonly variables: string;
  /**
   * A JSON object that identifies the masked values which the submitted form has left unchanged, so that their stored values are
   * kept (ADR 139).
   */
  readonly keptValues?: string | undefined;
  /** Whether the engine rejects variables that the task's form could not have submitted. */
  readonly checkForm?: boolean | undefined;
  /** A JSON object with the digest of each variable's unmasked value. The engine rejects the completion if one differs. */
  readonly digests?: string | undefined;
}

const assign = userTaskCommand(({ assignee, allowOverride }: AssignUserTask) => {
  if (assignee.trim() === '') throw invalidArgument('No assignee provided.');
  return { intent: allowOverride ? 'ASSIGN' : 'CLAIM', value: { assignee } };
});

/**
 * Assigns a user task. A caller with the role `clerk` may assign a task only to one of its candidates. The partition checks that,
 * but it does not know the assignee's groups and tenants. For such a caller, the gateway therefore adds them to the command.
 */
export const assignUserTask: UnaryCommand<AssignUserTask> = {
  permission: assign.permission,
  execute: async (request, caller, services) => {
    if (!areUsersStored(services.settings.authentication))
      await rejectIfLeft(request.assignee, caller, services);
    const { permissions } = caller.access;
    if (
      permissions.kind === 'all' ||
      permissions.taskList === undefined ||
      request.assignee === permissions.username
    )
      return assign.execute(request, caller, services);
    const { groupIds, tenantIds } = (await services.people.current()).assigneeOf(request.assignee);
    const taskList = {
      ...permissions.taskList,
      groupsOfAssignee: groupIds,
      ...(tenantIds && { tenantsOfAssignee: tenantIds }),
    };
    const clerk = withAccess(caller, { ...caller.access, permissions: { ...permissions, taskList } });
    return assign.execute(request, clerk, services);
  },
};

/**
 * Rejects an assignment to a person whom the directory of people lists as having left. The check is skipped while partition 1 is
 * down, so that assignments still work. It is also skipped for a person whom the caller cannot see, so that nothing leaks about
 * other tenants.
 */
async function rejectIfLeft(
  assignee: string,
  { access }: Caller,
  { people }: CommandServices,
): Promise<void> {
  if (assignee === access.sender?.name) return;
  const directory = await people.ifAvailable();
  if (directory?.hasLeft(assignee) !== true) return;
  if (directory.visibilityFor({ ...access, permissions: ALL_PERMISSIONS }, [])('USER', assignee))
    throw invalidArgument(`Expected to assign the task to '${assignee}', but that person has left.`);
}

export const unassignUserTask = userTaskCommand<UserTaskRequest>(() => ({ intent: 'ASSIGN', value: {} }));

export const updateUserTask = userTaskCommand(({ changeset, action }: UpdateUserTask) => {
  const { attributes, names } = givenAttributes(changeset);
  if (names.length === 0 && !action)
    throw invalidArgument(
      'No update data provided. Provide at least an "action" or a non-null value for a supported attribute in the "changeset".',
    );
  return { intent: 'UPDATE', value: { ...attributes, changedAttributes: names } };
});

/** Assigns a user task to a group: in one atomic update, the group becomes the only candidate and the assignee is removed. */
export const assignUserTaskToGroup = userTaskCommand(({ groupId }: AssignUserTaskToGroup) => {
  if (groupId.trim() === '') throw invalidArgument('No groupId provided.');
  const { attributes, names } = givenAttributes({
    assignee: '',
    candidateGroups: [groupId],
    candidateUsers: [],
  });
  return {
    intent: 'UPDATE',
    value: { ...attributes, changedAttributes: names, action: GROUP_ASSIGNMENT_ACTION },
  };
});

export const completeUserTask = userTaskCommand((request: CompleteUserTask, { access }, settings) => {
  const checksForm = request.checkForm ?? false;
  const given = parseVariables(request.keptValues ?? '');
  const keepsInPlace =
    checksForm &&
    given === EMPTY_DOCUMENT &&
    access.maskedVariables.length > 0 &&
    mayHaveHiddenPart(request.variables);
  const keptValues = keepsInPlace ? parseVariables(keptInPlace(parseVariables(request.variables))) : given;
  const variables =
    keptValues === EMPTY_DOCUMENT
      ? parseNewVariables(request.variables, access, settings)
      : parseVariables(request.variables);
  // The check of a form needs the masks, because it could otherwise confirm a guess of a masked value.
  const maskedVariables = checksForm || keptValues !== EMPTY_DOCUMENT ? access.maskedVariables : [];
  const expected = request.digests ?? '';
  return { intent: 'COMPLETE', value: { variables, keptValues, maskedVariables, checksForm, expected } };
});

interface TaskCommand {
  readonly intent: 'ASSIGN' | 'CLAIM' | 'UPDATE' | 'COMPLETE';
  readonly value: InputOf<'USER_TASK'>;
}

function userTaskCommand<Request extends UserTaskRequest>(
  commandOf: (request: Request, caller: Caller, settings: GatewaySettings) => TaskCommand,
): UnaryCommand<Request> {
  return {
    permission: perResource('PROCESS_DEFINITION.UPDATE_USER_TASK', 'USER_TASK.UPDATE'),
    execute: (request, caller, { commands, settings }) => {
      const { intent, value } = commandOf(request, caller, settings);
      if (request.action === GROUP_ASSIGNMENT_ACTION)
        throw invalidArgument(`The action '${GROUP_ASSIGNMENT_ACTION}' is reserved. Use another word.`);
      const action = value.action ?? request.action ?? '';
      const { attributes, names } = givenAttributes(request.expected ?? {});
      const expected = names.length === 0 ? '' : JSON.stringify(attributes, [...names]);
      return commands.sendByKey(
        {
          valueType: 'USER_TASK',
          intent,
          valueFor: (userTaskKey) =>
            VALUE_TYPES.USER_TASK.value.create({ expected, ...value, userTaskKey, action }),
          unknownKey: (key) =>
            `Expected to ${intent.toLowerCase()} user task with key '${key}', but no such user task was found`,
        },
        request.userTaskKey,
        caller,
      );
    },
  };
}
