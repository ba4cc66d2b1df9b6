/** Finds the subject of an audit entry, which is the set of columns that searches find the entry by. */
import {
  type AnyRecord,
  AUDITED_ENTITIES,
  AUDITED_OPERATIONS,
  type AuditedKind,
  DEFAULT_TENANT_ID,
  formatAuditDescription,
  formatInstructions,
  GROUP_ASSIGNMENT_ACTION,
  jobPolicyName,
  type Key,
  keyToText,
  NO_KEY,
  type RecordOf,
  tenantForAudit,
  type UserTaskValue,
  type ValueOf,
} from '@grevy/protocol';
import { RESTART_LABEL, SKIPPED_ROW_LABEL } from '@grevy/protocol/audited-kinds';
import { keyOrNull, type Tables } from '../../projection/tables.js';
import { placeOf, tenantOfSender } from '../commands/command-place.js';
import { entityKeyOfId, subjectOfIdentity, subjectOfReadyRole } from './identity-subjects.js';
import { AuditResult, type AuditRow } from './row.js';
import { DENIED_BY_LISTENER } from './value-erasure.js';

export type Subject = Partial<AuditRow>;

const DECISION = AUDITED_ENTITIES.indexOf('DECISION');

/**
 * Returns the columns of a command's audit entry that identify the entity concerned. Call it before the command's effects are
 * projected, while the tables still have that entity. The result reveals nothing about entities outside the sender's tenants.
 */
export function subjectOfCommand(tables: Tables, command: AnyRecord): Subject {
  const { valueType, value, key, authorizedTenants } = command;
  switch (valueType) {
    case 'DEPLOYMENT':
    case 'PROCESS_INSTANCE_CREATION':
    case 'DECISION_EVALUATION':
      return {
        tenantId: authorizedTenants.includes(value.tenantId) ? value.tenantId : tenantOfSender(command),
        ...(valueType === 'PROCESS_INSTANCE_CREATION' && { description: formatCreation(value) }),
      };
    case 'MESSAGE_CORRELATION':
      return { tenantId: value.tenantId, definition: value.processDefinitionKey };
    case 'RESOURCE_DELETION': {
      const { tenantId, isKnown } = placeOf(tables, command);
      const resource = value.resourceKey;
      return {
        tenantId,
        entityKey: resource,
        resource,
        ...(isKnown ? kindOfResource(tables, resource) : {}),
      };
    }
    case 'HISTORY_DELETION': {
      const deletion = { tenantId: value.tenantId, entityKey: value.resourceKey };
      if (value.resourceType === 'DECISION_INSTANCE') return { ...deletion, entityType: DECISION };
      return { ...deletion, ...withinInstance(tables, value.resourceKey, null) };
    }
    case 'BATCH_OPERATION_CREATION':
      return {
        tenantId: tenantForAudit(authorizedTenants),
        batchType: value.batchOperationType,
        ...(value.isErasure && { description: 'Erasure' }),
      };
    case 'BATCH_OPERATION_LIFECYCLE_MANAGEMENT':
      return { tenantId: tenantForAudit(authorizedTenants), entityKey: key, batch: key };
    case 'TIMER': {
      const { instance, tenantId } = placeOf(tables, command);
      return { tenantId, entityKey: instance ?? keyOrNull(key), ...withinInstance(tables, instance, null) };
    }
    case 'USER_TASK': {
      const { instance, tenantId } = placeOf(tables, command);
      const isUnassignment = command.intent === 'ASSIGN' && value.assignee === '';
      return {
        tenantId,
        entityKey: key,
        userTask: key,
        assignee: value.assignee || null,
        ...(isUnassignment && { operationType: AUDITED_OPERATIONS.indexOf('UNASSIGN') }),
        ...subjectOfGroupAssignment(value),
        ...withinInstance(tables, instance, key),
      };
    }
    case 'CLUSTER_VARIABLE':
      return named('Cluster variable', value.name, value.tenantId || DEFAULT_TENANT_ID);
    case 'JOB_POLICY':
      return named('Job policy', jobPolicyName(value), value.tenantId);
    case 'SCHEDULE':
      return named(
        'Schedule',
        value.bpmnProcessId + (value.elementId && `/${value.elementId}`),
        value.tenantId,
      );
    case 'JOB_RECOVERY':
      return subjectOfJobRecovery(tables, command);
    case 'GLOBAL_LISTENER':
      return named('Global task listener', value.id, DEFAULT_TENANT_ID);
    case 'HISTORY':
      return named('Import', 'history', DEFAULT_TENANT_ID);
    case 'IMPORT':
      return named(
        ['HOLD', 'LIFT'].includes(command.intent) ? 'Export' : 'Import',
        value.bundleId,
        DEFAULT_TENANT_ID,
      );
    case 'PASSWORD':
      return named('Password', value.username, DEFAULT_TENANT_ID);
    case 'PERSON':
      return named('Directory entry', value.username, DEFAULT_TENANT_ID);
    case 'READY_ROLE':
      return subjectOfReadyRole(value);
    case 'USER':
    case 'GROUP':
    case 'ROLE':
    case 'TENANT':
    case 'MAPPING_RULE':
    case 'AUTHORIZATION':
      return subjectOfIdentity(value);
    default: {
      const { instance, tenantId } = placeOf(tables, command);
      const entityKey =
        keyOrNull('scopeKey' in value && value.scopeKey > 0 ? value.scopeKey : key) ?? instance;
      return { tenantId, entityKey, ...withinInstance(tables, instance, entityKey) };
    }
  }
}

function subjectOfJobRecovery(tables: Tables, command: RecordOf<'JOB_RECOVERY'>): Subject {
  const { intent, key, value, authorizedTenants } = command;
  if (key === NO_KEY) {
    const jobs = jobPolicyName({ ...value, jobType: value.jobType || 'all jobs', elementId: '' });
    const tenantId = value.tenantId || tenantForAudit(authorizedTenants);
    return intent === 'RETRY'
      ? named('Job retry', jobs, tenantId)
      : named('Job release', `${jobs} of worker '${value.worker}'`, tenantId);
  }
  const { instance, tenantId } = placeOf(tables, command);
  return {
    tenantId,
    entityKey: key,
    entityType: AUDITED_ENTITIES.indexOf(value.jobKey === NO_KEY ? 'PROCESS_INSTANCE' : 'JOB'),
    description: formatAuditDescription({ kind: 'Job retry', detail: '' }),
    ...withinInstance(tables, instance, key),
  };
}

function named(kind: AuditedKind, name: string, tenantId: string): Subject {
  return {
    tenantId,
    entityKey: entityKeyOfId(name),
    description: formatAuditDescription({ kind, detail: name }),
  };
}

/**
 * Returns the subject of an entry about a process instance or one of its parts.
 * @param entityKey the instance itself, or one of its element instances, jobs, user tasks or incidents
 */
export function withinInstance(tables: Tables, instance: number | null, entityKey: number | null): Subject {
  const definition = instance === null ? undefined : tables.processInstances.find(instance)?.definition;
  if (definition === undefined || entityKey === null || entityKey === instance) {
    return { instance, definition: definition ?? null };
  }
  const part =
    tables.jobs.find(entityKey) ?? tables.incidents.find(entityKey) ?? tables.userTasks.find(entityKey);
  const elementInstance = part?.elementInstance ?? tables.elementInstances.find(entityKey)?.key ?? null;
  return { instance, definition, elementInstance };
}

/** Returns the columns that a command's audit entry gets from the resulting event of the same value type. */
export function subjectOfOutcome({ valueType, intent, key, value }: AnyRecord): Subject {
  switch (valueType) {
    case 'DEPLOYMENT':
      return { entityKey: key, deployment: key };
    case 'PROCESS_INSTANCE_BUSINESS_ID':
      return { description: `Business ID '${value.businessId}' assigned` };
    case 'MULTI_INSTANCE': {
      // The command may have named an element of another instance in the loop's call hierarchy.
      const {
        processInstanceKey: instance,
        processDefinitionKey: definition,
        path,
        loopCounter,
        loopId,
      } = value;
      const description = `${SKIPPED_ROW_LABEL} ${path || `item ${loopCounter}`} of the loop '${loopId}'`;
      return { entityKey: instance, instance, definition, elementInstance: key, description };
    }
    case 'MESSAGE_CORRELATION':
    case 'PROCESS_INSTANCE_CREATION': {
      const { processInstanceKey: instance, processDefinitionKey: definition, tenantId } = value;
      return { entityKey: instance, instance, definition, tenantId };
    }
    case 'DECISION_EVALUATION':
      return {
        entityKey: key,
        decision: value.decisionKey,
        requirements: value.decisionRequirementsKey,
        tenantId: value.tenantId,
        result: intent === 'FAILED' ? AuditResult.FAIL : AuditResult.SUCCESS,
      };
    case 'USER_TASK':
      if (intent === 'CANCELING') return { result: AuditResult.FAIL, description: 'The task was canceled.' };
      if (intent.endsWith('_DENIED'))
        return { result: AuditResult.FAIL, description: `${DENIED_BY_LISTENER}: ${value.deniedReason}` };
      // The assignee is taken from the ASSIGNED event rather than from the command, because a task listener may have corrected
      // it.
      return {
        description: value.action,
        ...(intent === 'ASSIGNED' && { assignee: value.assignee || null }),
        ...subjectOfGroupAssignment(value),
      };
    case 'AUTHORIZATION':
      return subjectOfIdentity(value);
    case 'BATCH_OPERATION_CREATION':
      return { entityKey: key, batch: key };
    case 'TIMER':
      return {
        description: `Timer '${value.targetElementId}' ${intent === 'TRIGGERED' ? 'fired' : 'rescheduled'}`,
        definition: value.processDefinitionKey,
        elementInstance: keyOrNull(value.elementInstanceKey),
        tenantId: value.tenantId,
      };
    default:
      return {};
  }
}

/**
 * A deployment gets one audit entry per new resource, and a variable update gets one per changed variable. Returns the columns
 * that identify that resource or variable, or undefined for any other event.
 */
export function subjectOfPart({ valueType, intent, key, value }: AnyRecord): Subject | undefined {
  const resource = (description: string): Subject => ({ entityKey: key, resource: key, description });
  switch (valueType) {
    case 'PROCESS':
      return { ...resource(value.resourceName), definition: key };
    case 'DECISION_REQUIREMENTS':
      return { ...resource(value.resourceName), requirements: key };
    case 'DECISION':
      return {
        entityType: DECISION,
        entityKey: key,
        decision: key,
        requirements: value.decisionRequirementsKey,
      };
    case 'FORM':
      return { ...resource(value.resourceName), form: key };
    case 'RESOURCE':
      return resource(value.resourceName);
    case 'VARIABLE':
      return {
        operationType: AUDITED_OPERATIONS.indexOf(
          intent === 'CREATED' ? 'CREATE' : intent === 'DELETED' ? 'DELETE' : 'UPDATE',
        ),
        entityKey: key,
        // The instance is taken from the variable's event, because one command can change variables in several instances of a
        // call hierarchy.
        instance: value.processInstanceKey,
        definition: value.processDefinitionKey,
        elementInstance: value.scopeKey,
        description: value.name,
      };
    default:
      return undefined;
  }
}

function kindOfResource({ statements }: Tables, key: Key): Subject {
  const isIn = (table: string) =>
    statements.prepared(`SELECT 1 FROM ${table} WHERE key = ?`).get(key) !== undefined;
  if (isIn('definitions')) return { definition: key };
  if (isIn('decisionRequirements')) return { requirements: key };
  return isIn('forms') ? { form: key } : {};
}

/**
 * Returns the audit columns for the assignment of a task to a group. They name the group, unless a task listener has assigned the
 * task to a user instead.
 */
function subjectOfGroupAssignment({
  action,
  assignee,
  candidateGroupsList: [groupId],
}: UserTaskValue): Subject {
  if (action !== GROUP_ASSIGNMENT_ACTION) return {};
  const operationType = AUDITED_OPERATIONS.indexOf('ASSIGN');
  return assignee === ''
    ? { operationType, assignee: groupId ?? null, assigneeType: 'GROUP' }
    : { operationType, assignee, assigneeType: null };
}

function formatCreation(value: ValueOf<'PROCESS_INSTANCE_CREATION'>): string | null {
  const { sourceKey, elements } = value.restart;
  if (sourceKey === NO_KEY) return formatInstructions(value) || null;
  return `${RESTART_LABEL} ${keyToText(sourceKey)} ${elements.length === 0 ? 'from the beginning' : 'where it stood'}`;
}
