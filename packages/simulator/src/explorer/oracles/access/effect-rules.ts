/**
 * The permission that each change needs, by the event that represents the change. It does not matter which API requested the
 * change.
 */
import type { AnyRecord, EventIntentOf, Key, RecordOf, ValueType } from '@grevy/protocol';
import type { Entities, Entity } from './entities.js';
import { filtersByBusinessData, type JsonObject } from './exchange.js';
import { changesOwnPassword, changesReadyRole } from './identity-effects.js';
import type { Rights, TaskPermission } from './rights.js';

/** The context for checking an effect. `rights` and `entities` reflect the state just before the call. */
export interface EffectContext {
  readonly rights: Rights;
  readonly entities: Entities;
  /** All events of the call, on all partitions. */
  readonly events: readonly AnyRecord[];
  readonly fields: JsonObject;
}

type Rule<V extends ValueType> = (event: RecordOf<V>, context: EffectContext) => boolean;
type Rules<V extends ValueType> = Readonly<Partial<Record<EventIntentOf<V>, Rule<V>>>>;

const UPDATE = 'UPDATE_PROCESS_INSTANCE';
const CREATE = 'CREATE_PROCESS_INSTANCE';

export const DELETION_PERMISSIONS: Readonly<Partial<Record<Entity['kind'], string>>> = {
  process: 'DELETE_PROCESS',
  'decision requirements': 'DELETE_DRD',
  form: 'DELETE_FORM',
  resource: 'DELETE_RESOURCE',
};

const updatesItsProcess = ({ key }: { readonly key: Key }, context: EffectContext) =>
  onProcessOf(key, UPDATE, context);
const updatesScope: Rule<'VARIABLE_DOCUMENT'> = ({ value }, context) =>
  onProcessOf(value.scopeKey, UPDATE, context);
const evaluates: Rule<'DECISION_EVALUATION'> = ({ value }, { rights }) =>
  rights.has('DECISION_DEFINITION', 'CREATE_DECISION_INSTANCE', value.decisionId);
const movesTimer: Rule<'TIMER'> = ({ key }, context) =>
  onProcessOf(key, context.entities.get(key)?.kind === 'start event' ? CREATE : UPDATE, context);
const changesSchedule: Rule<'SCHEDULE'> = ({ value }, { rights }) =>
  rights.hasTenant(value.tenantId) &&
  rights.has('PROCESS_DEFINITION', 'SUSPEND_PROCESS_INSTANCE', value.bpmnProcessId);
const assigns: Rule<'USER_TASK'> = ({ key, value }, { rights, entities }) => {
  const task = entities.get(key);
  return task?.people !== undefined && rights.mayAssign(task.resourceId, task.people, value.assignee);
};
const migrates: Rule<'PROCESS_INSTANCE_MIGRATION'> = ({ key, value }, context) =>
  onProcessOf(key, UPDATE, context) && onProcessOf(value.targetProcessDefinitionKey, UPDATE, context);
/**
 * A cancellation needs the permission on the root process instance. The root is looked up, because the first event of a repeated
 * cancellation may belong to a called instance.
 */
const cancels: Rule<'PROCESS_INSTANCE'> = ({ value }, context) =>
  onProcessOf(context.entities.rootOf(value.processInstanceKey), 'CANCEL_PROCESS_INSTANCE', context);
/** A suspension or resumption needs the permission for every process instance that it affects, including called instances. */
const suspends: Rule<'PROCESS_INSTANCE_SUSPENSION'> = ({ intent }, context) =>
  context.events
    .filter((each) => each.valueType === 'PROCESS_INSTANCE_SUSPENSION' && each.intent === intent)
    .every(({ key }) => onProcessOf(key, 'SUSPEND_PROCESS_INSTANCE', context));

const administers = (_: unknown, { rights }: EffectContext) => rights.has('AUTHORIZATION', 'CREATE');

const controlsBatch: Rule<'BATCH_OPERATION_LIFECYCLE_MANAGEMENT'> = ({ value }, { rights, entities }) =>
  rights.has('BATCH', 'UPDATE') &&
  entities.tenantsOfBatch(value.batchOperationKey)?.every((id) => rights.hasTenant(id)) === true;

export const EFFECT_RULES: { readonly [V in ValueType]?: Rules<V> } = {
  JOB: {
    // A job-based user task may be completed with either permission: a worker's on the process, or a person's on the task.
    COMPLETED: (event, context) => updatesItsProcess(event, context) || onTask('COMPLETE')(event, context),
    // Completing a job-based user task of a suspended instance is rejected and yields the job, so YIELDED needs the same permission as COMPLETED.
    YIELDED: (event, context) => updatesItsProcess(event, context) || onTask('COMPLETE')(event, context),
    FAILED: updatesItsProcess,
    ERROR_THROWN: updatesItsProcess,
    COMPLETION_KEPT: updatesItsProcess,
    FAILURE_KEPT: updatesItsProcess,
    ERROR_KEPT: updatesItsProcess,
    RETRIES_UPDATED: updatesItsProcess,
    TIMEOUT_UPDATED: updatesItsProcess,
    PRIORITY_UPDATED: updatesItsProcess,
    UPDATED: updatesItsProcess,
  },
  // Aborting an import or ending a hold has no effect if the server is not on hold. It then only writes the event REPEATED.
  IMPORT: { REPEATED: administers },
  JOB_BATCH: {
    ACTIVATED: ({ value }, { rights }) =>
      value.jobs.every(
        (job) => rights.hasTenant(job.tenantId) && rights.onProcess(UPDATE, job.bpmnProcessId),
      ),
  },
  JOB_RECOVERY: {
    FINISHED: ({ partitionId, sourceRecordPosition }, context) =>
      context.events
        .filter(
          (each) => each.partitionId === partitionId && each.sourceRecordPosition === sourceRecordPosition,
        )
        .every((each) => each.valueType !== 'JOB' || updatesItsProcess(each, context)),
  },
  USER_TASK: {
    COMPLETING: onTask('COMPLETE'),
    ASSIGNING: assigns,
    CLAIMING: assigns,
    ASSIGNED: assigns,
    UPDATING: onTask('UPDATE'),
    UPDATED: onTask('UPDATE'),
  },
  PROCESS_INSTANCE_CREATION: {
    CREATED: ({ value }, { rights }) => rights.onProcess(CREATE, value.bpmnProcessId),
  },
  PROCESS_INSTANCE: { ELEMENT_TERMINATING: cancels, ELEMENT_TERMINATED: cancels },
  PROCESS_INSTANCE_BUSINESS_ID: {
    ASSIGNED: ({ value }, context) => onProcessOf(value.processInstanceKey, UPDATE, context),
  },
  PROCESS_INSTANCE_SUSPENSION: { SUSPENDED: suspends, RESUMED: suspends },
  PROCESS_INSTANCE_MODIFICATION: {
    MODIFIED: ({ value }, context) =>
      [value.processInstanceKey, ...value.terminateInstructions.map((each) => each.elementInstanceKey)]
        .filter((key) => context.entities.get(key) !== undefined)
        .every((key) => onProcessOf(key, 'MODIFY_PROCESS_INSTANCE', context)),
    CHECKED: ({ value }, context) =>
      onProcessOf(value.processInstanceKey, 'MODIFY_PROCESS_INSTANCE', context),
  },
  MULTI_INSTANCE: { ROW_SKIPPED: ({ key }, context) => onProcessOf(key, 'MODIFY_PROCESS_INSTANCE', context) },
  PROCESS_INSTANCE_MIGRATION: { MIGRATED: migrates, CHECKED: migrates },
  VARIABLE_DOCUMENT: { UPDATING: updatesScope, UPDATED: updatesScope },
  INCIDENT: { RESOLVED: updatesItsProcess },
  AD_HOC_SUB_PROCESS_INSTRUCTION: {
    ACTIVATED: ({ value }, context) => onProcessOf(value.adHocSubProcessInstanceKey, UPDATE, context),
  },
  SCHEDULE: { PAUSED: changesSchedule, RESUMED: changesSchedule },
  TIMER: { TRIGGERED: movesTimer, CANCELED: movesTimer },
  MESSAGE: { PUBLISHED: ({ value }, { rights }) => rights.has('MESSAGE', 'CREATE', value.name) },
  MESSAGE_CORRELATION: {
    CORRELATING: ({ key }, { rights, events }) =>
      events.every((each) => {
        if (each.valueType === 'MESSAGE_SUBSCRIPTION' && each.value.messageKey === key)
          return each.intent !== 'CORRELATING' || rights.onProcess(UPDATE, each.value.bpmnProcessId);
        if (each.valueType === 'MESSAGE_START_EVENT_SUBSCRIPTION' && each.value.messageKey === key)
          return rights.onProcess(CREATE, each.value.bpmnProcessId);
        return true;
      }),
  },
  SIGNAL: {
    BROADCASTED: (signal, context) =>
      triggersOf(signal, context).every(({ value: { scopeKey, processDefinitionKey } }) =>
        onProcessOf(processDefinitionKey, scopeKey === processDefinitionKey ? CREATE : UPDATE, context),
      ),
  },
  CONDITIONAL_EVALUATION: {
    EVALUATED: ({ value }, context) =>
      value.startedProcessInstances.every((each) => onProcessOf(each.processDefinitionKey, CREATE, context)),
  },
  DECISION_EVALUATION: { EVALUATED: evaluates, FAILED: evaluates },
  DEPLOYMENT: { CREATED: (_event, { rights }) => rights.has('RESOURCE', 'CREATE') },
  RESOURCE_DELETION: { DELETING: ({ value }, context) => deletesResource(value.resourceKey, context) },
  HISTORY_DELETION: {
    DEFINITION_DELETED: ({ value }, context) => deletesResource(value.resourceKey, context),
    DELETED: ({ value }, context) => deletesHistory(value.resourceKey, value.decisionNumber, context),
  },
  BATCH_OPERATION_CREATION: { CREATED: createsBatch },
  BATCH_OPERATION_LIFECYCLE_MANAGEMENT: {
    CANCELED: controlsBatch,
    SUSPENDED: controlsBatch,
    RESUMED: controlsBatch,
  },
  CLUSTER_VARIABLE: management(
    (permission) =>
      ({ value }, { rights }) =>
        rights.has('CLUSTER_VARIABLE', permission, value.name) &&
        rights.hasTenant(value.scope === 'GLOBAL' ? '<default>' : value.tenantId),
  ),
  JOB_POLICY: management(
    () =>
      ({ value }, { rights }) =>
        rights.has('PROCESS_DEFINITION', 'SUSPEND_PROCESS_INSTANCE', value.bpmnProcessId || '*'),
  ),
  GLOBAL_LISTENER: management(
    (permission) =>
      (_event, { rights }) =>
        rights.has('GLOBAL_LISTENER', `${permission}_TASK_LISTENER`),
  ),
  CLOCK: {
    PINNED: (_event, { rights }) => rights.has('SYSTEM', 'UPDATE'),
    RESETTED: (_event, { rights }) => rights.has('SYSTEM', 'UPDATE'),
    OFFSET_SET: (_event, { rights }) => rights.has('SYSTEM', 'UPDATE'),
  },
  USER: management(onIdentity<'USER'>(({ username }) => username)),
  MAPPING_RULE: management(onIdentity<'MAPPING_RULE'>(({ mappingRuleId }) => mappingRuleId)),
  AUTHORIZATION: management(onIdentity<'AUTHORIZATION'>(() => '*')),
  READY_ROLE: { GRANTED: changesReadyRole, REVOKED: changesReadyRole },
  PASSWORD: { CHANGED: changesOwnPassword },
  PERSON: {
    DELETED: ({ value }, { rights }) => rights.has('USER', 'DELETE', value.username),
    LEFT: ({ value }, { rights }) => rights.has('USER', 'UPDATE', value.username),
    RETURNED: ({ value }, { rights }) => rights.has('USER', 'UPDATE', value.username),
  },
  GROUP: container(onIdentity<'GROUP'>(({ groupId }) => groupId)),
  ROLE: container(onIdentity<'ROLE'>(({ roleId }) => roleId)),
  TENANT: container(onIdentity<'TENANT'>(({ tenantId }) => tenantId)),
};

/**
 * Whether the caller has the tenant of an entity and the permission on its process. It is false for a key that is not in the log.
 */
function onProcessOf(key: Key | string, permission: string, { rights, entities }: EffectContext): boolean {
  const entity = entities.get(key);
  return (
    entity !== undefined &&
    rights.hasTenant(entity.tenantId) &&
    rights.onProcess(permission, entity.resourceId)
  );
}

function onTask(
  permission: TaskPermission,
): (event: { readonly key: Key }, context: EffectContext) => boolean {
  return ({ key }, { rights, entities }) => {
    const task = entities.get(key);
    return task?.people !== undefined && rights.onTask(permission, task.resourceId, task.people);
  };
}

/**
 * Returns the catch events that the signal has triggered on any partition. Signals that processes throw in response are ignored,
 * because they need no permission.
 */
function triggersOf(
  signal: RecordOf<'SIGNAL'>,
  { entities, events }: EffectContext,
): readonly RecordOf<'PROCESS_EVENT'>[] {
  const isBroadcast = (each: AnyRecord) => each.valueType === 'SIGNAL' && each.intent === 'BROADCASTED';
  return events
    .filter((each) => isBroadcast(each) && each.key === signal.key)
    .flatMap(({ partitionId, sourceRecordPosition }) => {
      const batch = events.filter(
        (each) => each.partitionId === partitionId && each.sourceRecordPosition === sourceRecordPosition,
      );
      const end = batch.findIndex((each) => isBroadcast(each) && each.key !== signal.key);
      return end < 0 ? batch : batch.slice(0, end);
    })
    .filter((each) => each.valueType === 'PROCESS_EVENT')
    .filter(
      ({ intent, value }) =>
        intent === 'TRIGGERING' &&
        entities.catchesSignal(value.processDefinitionKey, value.targetElementId, signal.value.signalName),
    );
}

function deletesResource(key: Key, { rights, entities }: EffectContext): boolean {
  const resource = entities.get(key);
  return (
    resource !== undefined &&
    rights.hasTenant(resource.tenantId) &&
    rights.has('RESOURCE', DELETION_PERMISSIONS[resource.kind] ?? '', resource.resourceId)
  );
}

/**
 * Whether the caller may delete the history of an instance or a decision evaluation.
 * @param decisionNumber the 1-based number of the deleted decision within the evaluation, or 0 for all
 */
function deletesHistory(key: Key, decisionNumber: number, context: EffectContext): boolean {
  const { rights, entities } = context;
  const entity = entities.get(key);
  if (entity?.decisionIds === undefined) return onProcessOf(key, 'DELETE_PROCESS_INSTANCE', context);
  return (
    rights.hasTenant(entity.tenantId) &&
    entity.decisionIds
      .filter((_id, index) => decisionNumber === 0 || decisionNumber === index + 1)
      .every((id) => rights.has('DECISION_DEFINITION', 'DELETE_DECISION_INSTANCE', id))
  );
}

/**
 * Whether the caller may create the batch operation with all its items. Permissions are checked as of the creation, when the
 * items are selected, because revoking one later does not stop the operation.
 */
function createsBatch({ value }: RecordOf<'BATCH_OPERATION_CREATION'>, context: EffectContext): boolean {
  const { targetProcessDefinitionKey: target } = value;
  const type = value.batchOperationType.replace('RESUME', 'SUSPEND');
  const permission =
    { RESOLVE_INCIDENT: UPDATE, UPDATE_JOB: UPDATE, MIGRATE_PROCESS_INSTANCE: UPDATE }[type] ?? type;
  const items = context.events
    .filter((each) => each.valueType === 'BATCH_OPERATION_CHUNK')
    .filter((chunk) => chunk.value.batchOperationKey === value.batchOperationKey)
    .flatMap((chunk) => chunk.value.items)
    // Messages need no permission of their own. `searches/erasure.ts` checks that they belong to the erased process instances.
    .filter(({ messageType }) => !value.isErasure || messageType === 'NONE');
  // Deleting the history of a definition uses the same batch operation type as deleting instances, but has its own permission. So
  // either permission is accepted.
  const kinds = type.startsWith('DELETE') ? [type, type.replace('INSTANCE', 'DEFINITION')] : [type];
  // A migration needs a permission on its target only if the target is a process in one of the caller's tenants. With any other
  // target, no instance can be migrated anyway.
  const targetProcess = context.entities.get(target);
  const hasTarget = targetProcess?.kind === 'process' && context.rights.hasTenant(targetProcess.tenantId);
  const needsReading = filtersByBusinessData(context.fields) && type !== 'DELETE_DECISION_INSTANCE';
  return (
    kinds.some((kind) => context.rights.mayCreateBatch(kind)) &&
    (!hasTarget || onProcessOf(target, UPDATE, context)) &&
    (!needsReading || items.every(({ itemKey }) => onProcessOf(itemKey, 'READ_PROCESS_INSTANCE', context))) &&
    items.every(({ itemKey, decisionNumber }) =>
      type.startsWith('DELETE')
        ? deletesHistory(itemKey, decisionNumber, context)
        : onProcessOf(itemKey, permission, context),
    )
  );
}

function onIdentity<V extends ValueType>(
  idOf: (value: RecordOf<V>['value']) => string,
): (permission: string) => Rule<V> {
  return (permission) =>
    ({ valueType, value }, { rights }) =>
      rights.has(valueType, permission, idOf(value));
}

function management<V extends ValueType>(
  ruleFor: (permission: string) => Rule<V>,
): Readonly<Record<'CREATED' | 'UPDATED' | 'DELETED', Rule<V>>> {
  return { CREATED: ruleFor('CREATE'), UPDATED: ruleFor('UPDATE'), DELETED: ruleFor('DELETE') };
}

function container<V extends ValueType>(
  ruleFor: (permission: string) => Rule<V>,
): Readonly<Record<'CREATED' | 'UPDATED' | 'DELETED' | 'ENTITY_ADDED' | 'ENTITY_REMOVED', Rule<V>>> {
  return { ...management(ruleFor), ENTITY_ADDED: ruleFor('UPDATE'), ENTITY_REMOVED: ruleFor('UPDATE') };
}
