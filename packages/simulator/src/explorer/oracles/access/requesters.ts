/** What the operations for requesters may show. A requester lacks the permission to read instances, so the usual rules do not fit. */
import { listOf, textOf } from './exchange.js';
import type { ItemRule } from './readable-items.js';

const isStartable: ItemRule = ({ processDefinitionId }, rights) =>
  processDefinitionId === undefined ||
  ['READ_PROCESS_DEFINITION', 'CREATE_PROCESS_INSTANCE'].every((permission) =>
    rights.onProcess(permission, textOf(processDefinitionId)),
  );

/** A request is the caller's own, and a step has a key only for the caller's own task. */
const isOwn: ItemRule = ({ processInstanceKey, userTaskKey = null, assignee }, { username }, entities) =>
  processInstanceKey === undefined
    ? userTaskKey === null || assignee === username
    : entities.get(textOf(processInstanceKey))?.startedBy === username;

/** An authorization is the caller's own only if the caller has everything that it grants. */
const isHeld: ItemRule = ({ resourceType, resourceId = null, permissionTypes }, rights) =>
  listOf(permissionTypes).every((permission) =>
    resourceId === null
      ? rights.hasAnywhere(textOf(resourceType), textOf(permission))
      : rights.has(textOf(resourceType), textOf(permission), textOf(resourceId)),
  );

/** By operation, the rule for every object in its response. */
export const RULES_OF_REQUESTERS: Readonly<Record<string, ItemRule>> = {
  'POST /authentication/me/authorizations/search': isHeld,
  'GET /grevy/startable-processes': isStartable,
  'POST /grevy/requests/search': isOwn,
  'GET /grevy/requests/{processInstanceKey}': isOwn,
};
