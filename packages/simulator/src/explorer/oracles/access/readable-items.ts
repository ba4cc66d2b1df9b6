/**
 * Decides whether a caller may read an item of a response. Items are recognized by their fields, so a new operation needs no rule
 * of its own.
 */
import type { Entities } from './entities.js';
import { type JsonObject, listOf, textOf } from './exchange.js';
import type { Rights, TaskPeople } from './rights.js';

export type ItemRule = (item: JsonObject, rights: Rights, entities: Entities) => boolean;

const READ = 'READ_PROCESS_INSTANCE';

/**
 * The access rule for each kind of response item, with the field that identifies the kind. The first listed field that an item
 * has selects the rule. The item's other key fields are not checked, because they may refer to entities that the caller cannot
 * read.
 */
const ITEM_RULES: readonly (readonly [field: string, ItemRule])[] = [
  ['processInstanceCount', readsAuditGroup],
  ['auditLogKey', readsAuditEntry],
  ['batchOperationKey', readsBatch],
  ['authorizationKey', (_item, rights) => rights.has('AUTHORIZATION', 'READ')],
  ['userTaskKey', readsTask],
  ['decisionEvaluationKey', byId('DECISION_DEFINITION', 'READ_DECISION_INSTANCE', 'decisionDefinitionId')],
  ['decisionDefinitionKey', byId('DECISION_DEFINITION', 'READ_DECISION_DEFINITION', 'decisionDefinitionId')],
  ['decisionRequirementsKey', byId('DECISION_REQUIREMENTS_DEFINITION', 'READ', 'decisionRequirementsId')],
  // A response with waiting reasons has an item for every requested key. The item of an unknown key is empty (`place` is null),
  // so it needs no permission.
  [
    'moreReasons',
    (item, ...rest) => item['place'] === null || readsPartOfInstance('processInstanceKey')(item, ...rest),
  ],
  ['sentBy', readsCommand],
  // An entry of a variable's history may name a job of a process that the caller may not read. It must then omit the job's type.
  ['changedBy', (item, ...rest) => item['jobType'] === null || readsPartOfInstance('jobKey')(item, ...rest)],
  ['publishDate', byId('MESSAGE', 'READ', 'messageName')],
  ...[
    'variableKey',
    'incidentKey',
    'messageSubscriptionKey',
    'jobKey',
    'elementInstanceKey',
    'processInstanceKey',
  ].map((field) => [field, readsPartOfInstance(field)] as const),
  ['resourceName', readsDefinition],
  ['nextRuns', (item, rights) => item['processDefinitionId'] === undefined || readsDefinition(item, rights)],
  ['paused', readsJobPolicy],
  ['processDefinitionId', byId('PROCESS_DEFINITION', READ, 'processDefinitionId')],
  ['scope', byId('CLUSTER_VARIABLE', 'READ', 'name')],
  ['afterNonGlobal', (_item, rights) => rights.has('GLOBAL_LISTENER', 'READ_TASK_LISTENER')],
];

/** Whether the caller may read an item. Returns undefined for an object that needs no permission, such as a page or a count. */
export function mayRead(item: JsonObject, rights: Rights, entities: Entities): boolean | undefined {
  const rule = ITEM_RULES.find(([field]) => item[field] !== undefined && item[field] !== null)?.[1];
  if (rule === undefined) return undefined;
  const tenantId = textOf(item['tenantId']);
  return (tenantId === '' || rights.hasTenant(tenantId)) && rule(item, rights, entities);
}

function byId(resourceType: string, permission: string, field: string): ItemRule {
  return (item, rights) => rights.has(resourceType, permission, textOf(item[field]));
}

/**
 * Returns the access rule for an item that belongs to a process instance, such as a job or a variable. If the item names no
 * process, the permission is checked on the process that the instance has at present, which a migration may have changed.
 */
function readsPartOfInstance(field: string): ItemRule {
  return (item, rights, entities) => {
    const entity = entities.get(textOf(item['processInstanceKey'])) ?? entities.get(textOf(item[field]));
    if (entity !== undefined && !rights.hasTenant(entity.tenantId)) return false;
    // The result of a lookup by key does not say which process the item belongs to. If the item ended before its instance was
    // migrated, the permission on the former process applies, as it does in searches.
    const former = 'kind' in item ? entities.formerProcessOf(textOf(item['key'])) : undefined;
    return rights.onProcess(READ, textOf(item['processDefinitionId'] ?? former ?? entity?.resourceId));
  };
}

/**
 * Whether the caller may read an entry of the command log. A rejected command whose key is not a real instance belongs to no
 * process or tenant, and needs the permission on all processes.
 */
function readsCommand(item: JsonObject, rights: Rights, entities: Entities): boolean {
  const isOfInstance = entities.get(textOf(item['processInstanceKey']))?.kind === 'instance';
  return isOfInstance
    ? readsPartOfInstance('processInstanceKey')(item, rights, entities)
    : rights.onProcess(READ, '*');
}

function readsDefinition(item: JsonObject, rights: Rights): boolean {
  if (item['resourceId'] !== undefined) return rights.has('RESOURCE', 'READ', textOf(item['resourceId']));
  return rights.onProcess('READ_PROCESS_DEFINITION', textOf(item['processDefinitionId']));
}

function readsJobPolicy(item: JsonObject, rights: Rights): boolean {
  const processId = textOf(item['processDefinitionId']);
  return [READ, 'SUSPEND_PROCESS_INSTANCE'].some((permission) =>
    processId === ''
      ? rights.hasAnywhere('PROCESS_DEFINITION', permission)
      : rights.onProcess(permission, processId),
  );
}

function readsBatch(item: JsonObject, rights: Rights, entities: Entities): boolean {
  const tenantIds = entities.tenantsOfBatch(textOf(item['batchOperationKey'])) ?? [];
  return rights.has('BATCH', 'READ') && tenantIds.every((tenantId) => rights.hasTenant(tenantId));
}

/**
 * Whether the caller may read an item with a task's key. Listener jobs and wait states have that key too, but count as parts of
 * their instance.
 */
function readsTask(item: JsonObject, rights: Rights, entities: Entities): boolean {
  if (item['processDefinitionVersion'] === undefined)
    return readsPartOfInstance('userTaskKey')(item, rights, entities);
  return rights.onTask('READ', textOf(item['processDefinitionId']), peopleOf(item));
}

function peopleOf({ assignee, candidateUsers, candidateGroups }: JsonObject): TaskPeople {
  return {
    assignee: textOf(assignee),
    candidateUsers: listOf(candidateUsers).map(textOf),
    candidateGroups: listOf(candidateGroups).map(textOf),
  };
}

/**
 * Whether the caller may read a group of audit entries. The response does not say which categories or tasks the entries concern,
 * so the oracle accepts any permission that could make one of the entries readable.
 */
function readsAuditGroup(group: JsonObject, rights: Rights): boolean {
  const processId = textOf(group['processDefinitionId']);
  return (
    [READ, 'READ_USER_TASK'].some((permission) => rights.onProcess(permission, processId)) ||
    ['AUDIT_LOG', 'USER_TASK'].some((resourceType) => rights.hasAnywhere(resourceType, 'READ'))
  );
}

function readsAuditEntry(entry: JsonObject, rights: Rights, entities: Entities): boolean {
  if (rights.has('AUDIT_LOG', 'READ', textOf(entry['category']))) return true;
  const processId = textOf(entry['processDefinitionId']);
  if (processId === '') return false;
  if (rights.onProcess(READ, processId)) return true;
  if (entry['category'] !== 'USER_TASKS') return false;
  // Audit entries outlive a deleted task. Having been the task's assignee or candidate then no longer allows a user to read them.
  if (entities.isDeleted(textOf(entry['processInstanceKey'])))
    return rights.onProcess('READ_USER_TASK', processId) || rights.has('USER_TASK', 'READ');
  const task = entities.get(textOf(entry['userTaskKey']));
  const people = task?.people && task.isUncreated === true ? { ...task.people, assignee: '' } : task?.people;
  return people !== undefined && rights.onTask('READ', processId, people);
}
