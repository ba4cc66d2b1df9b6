/**
 * Checks the responses of the operations for requesters, who are users that start processes and follow their own instances. The
 * usual access rules do not apply, because a requester has no permission to read instances.
 */
import { listOf, textOf } from './exchange.js';
import type { ItemRule } from './readable-items.js';

const isStartable: ItemRule = ({ processDefinitionId }, rights) =>
  processDefinitionId === undefined ||
  ['READ_PROCESS_DEFINITION', 'CREATE_PROCESS_INSTANCE'].every((permission) =>
    rights.onProcess(permission, textOf(processDefinitionId)),
  );

/**
 * Checks a response about the caller's own requests. Each process instance in it must have been started by the caller, and a user
 * task's key may appear only if the task is assigned to the caller.
 */
const isOwn: ItemRule = ({ processInstanceKey, userTaskKey = null, assignee }, { username }, entities) =>
  processInstanceKey === undefined
    ? userTaskKey === null || assignee === username
    : entities.get(textOf(processInstanceKey))?.startedBy === username;

/** An authorization may be listed as the caller's only if the caller has every permission that it grants. */
const isHeld: ItemRule = ({ resourceType, resourceId = null, permissionTypes }, rights) =>
  listOf(permissionTypes).every((permission) =>
    resourceId === null
      ? rights.hasAnywhere(textOf(resourceType), textOf(permission))
      : rights.has(textOf(resourceType), textOf(permission), textOf(resourceId)),
  );

/** For each operation, the rule that every object in its response must satisfy. */
export const RULES_OF_REQUESTERS: Readonly<Record<string, ItemRule>> = {
  'POST /authentication/me/authorizations/search': isHeld,
  'GET /grevy/startable-processes': isStartable,
  'POST /grevy/requests/search': isOwn,
  'GET /grevy/requests/{processInstanceKey}': isOwn,
};
