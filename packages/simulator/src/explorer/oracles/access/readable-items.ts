/** Whether a caller may read an item of a response. An item is known by its fields, so a new operation needs no rule of its own. */
import type { Entities } from './entities.js';
import { type JsonObject, listOf, textOf } from './exchange.js';
import type { Rights, TaskPeople } from './rights.js';

export type ItemRule = (item: JsonObject, rights: Rights, entities: Entities) => boolean;

const READ = 'READ_PROCESS_INSTANCE';

/**
 * The first of these fields that an item has says what it is. Its other keys are references: an instance names its parent,
 * and a task its instance, whether or not the caller may read those.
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
  // The waiting reasons repeat each requested key, also one that stands for nothing.
  [
    'moreReasons',
    (item, ...rest) => item['place'] === null || readsPartOfInstance('processInstanceKey')(item, ...rest),
  ],
  ['sentBy', readsCommand],
  // The change of a variable may refer to a job of another process, but must not show its type then.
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

/** Undefined if the object is no item that needs a permission, such as a page or a count. */
export function mayRead(item: JsonObject, rights: Rights, entities: Entities): boolean | undefined {
  const rule = ITEM_RULES.find(([field]) => item[field] !== undefined && item[field] !== null)?.[1];
  if (rule === undefined) return undefined;
  const tenantId = textOf(item['tenantId']);
  return (tenantId === '' || rights.hasTenant(tenantId)) && rule(item, rights, entities);
}

function byId(resourceType: string, permission: string, field: string): ItemRule {
  return (item, rights) => rights.has(resourceType, permission, textOf(item[field]));
}

/** An item that names no process goes with its instance when that is migrated to another process. */
function readsPartOfInstance(field: string): ItemRule {
  return (item, rights, entities) => {
    const entity = entities.get(textOf(item['processInstanceKey'])) ?? entities.get(textOf(item[field]));
    if (entity !== undefined && !rights.hasTenant(entity.tenantId)) return false;
    // A look-up by key names no process either, but follows the rule of searches: an ended item stays with its former process.
    const former = 'kind' in item ? entities.formerProcessOf(textOf(item['key'])) : undefined;
    return rights.onProcess(READ, textOf(item['processDefinitionId'] ?? former ?? entity?.resourceId));
  };
}

/** A rejected command may name any key as its instance. Unless that is one, the command belongs to no process and no tenant. */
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

/** The job of a listener and the wait state of an instance name a task too, and are read as parts of their instance. */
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

/** A group names neither its category nor its tasks, so any permission that could show one of its entries is enough. */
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
  // The entries outlive a deleted task, but its assignee and candidates are deleted with the task.
  if (entities.isDeleted(textOf(entry['processInstanceKey'])))
    return rights.onProcess('READ_USER_TASK', processId) || rights.has('USER_TASK', 'READ');
  const task = entities.get(textOf(entry['userTaskKey']));
  const people = task?.people && task.isUncreated === true ? { ...task.people, assignee: '' } : task?.people;
  return people !== undefined && rights.onTask('READ', processId, people);
}
