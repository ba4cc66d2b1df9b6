/** The permission rule of each operation that changes data. Each RPC is listed next to its REST equivalent. */
import { DELETION_PERMISSIONS } from './effect-rules.js';
import { listOf, textOf } from './exchange.js';
import {
  all,
  any,
  anywhere,
  CONTAINERS,
  each,
  everybody,
  firstOf,
  IN_INSTANCE,
  migratesToTarget,
  needs,
  onCase,
  onDefinition,
  onInstance,
  onKey,
  onProcess,
  onResource,
  onTask,
  type RequestContext,
  type Rule,
  type Rules,
  selects,
  sufficient,
  type Verdict,
} from './request-rule.js';

const UPDATE = 'UPDATE_PROCESS_INSTANCE';
const CREATE = 'CREATE_PROCESS_INSTANCE';
const SUSPEND = 'SUSPEND_PROCESS_INSTANCE';
const EVALUATE = 'CREATE_DECISION_INSTANCE';
const INSTANCE = '/process-instances/{processInstanceKey}';

const MEMBER_ID_FIELDS = {
  users: 'username',
  clients: 'clientId',
  'mapping-rules': 'mappingRuleId',
  groups: 'groupId',
  roles: 'roleId',
} as const;

const updatesJob = onKey('jobKey', ['job'], onProcess(UPDATE));
/**
 * The access rule for job recovery. If a request names no job, instance or process, the permission on any one process is enough.
 * A separate check verifies that such a request has changed only jobs that the caller may update.
 */
const recoversJobs = firstOf(updatesJob, onInstance(UPDATE), ({ rights, fields }) => {
  if ((fields['jobKey'] ?? fields['processInstanceKey']) !== undefined) return undefined;
  const processId = textOf(fields['processDefinitionId']);
  return processId === ''
    ? rights.hasAnywhere('PROCESS_DEFINITION', UPDATE)
    : rights.onProcess(UPDATE, processId);
});
const createsAnywhere = needs('PROCESS_DEFINITION', CREATE);

/**
 * The access rules for the modifying API operations that may succeed without writing a command to the log. Every other modifying
 * operation writes a command that records its caller.
 */
export const WITHOUT_COMMAND: Rules = {
  ...each(everybody, 'POST /grevy/sign-in', 'POST /grevy/sign-out'),
  ...each(everybody, 'ActivateJobs', 'StreamActivatedJobs', 'POST /jobs/activation'),
  ...each(
    any(needs('DOCUMENT', 'CREATE'), anywhere('USER_TASK', 'COMPLETE')),
    'POST /documents',
    'POST /documents/batch',
  ),
  'POST /documents/{documentId}/links': needs('DOCUMENT', 'CREATE'),
  'DELETE /documents/{documentId}': needs('DOCUMENT', 'DELETE'),
  ...each(
    all(needs('DOCUMENT', 'DELETE'), needs('AUDIT_LOG', 'READ')),
    'POST /grevy/documents/search',
    'POST /grevy/documents/deletion',
  ),
  'POST /grevy/copy/release': needs('SYSTEM', 'UPDATE'),
  'POST /grevy/connectors/reports': anywhere('PROCESS_DEFINITION', UPDATE),
  // Permissions apply to each secret reference separately, which `secrets.ts` checks.
  'POST /secrets/resolve': everybody,
};

export const CHANGE_RULES: Rules = {
  'POST /grevy/connectors/webhook-claims': anywhere('PROCESS_DEFINITION', UPDATE),
  ...WITHOUT_COMMAND,
  // The setup must always be denied, because the role `admin` has a user from the start.
  'POST /setup/user': () => false,
  ...each(needs('SYSTEM', 'UPDATE'), 'PUT /clock', 'POST /clock/add', 'POST /clock/reset'),

  ...each(needs('RESOURCE', 'CREATE'), 'DeployProcess', 'DeployResource', 'POST /deployments'),
  ...each(deletesResource, 'DeleteResource', 'POST /resources/{resourceKey}/deletion'),

  ...each(
    firstOf(
      onDefinition(CREATE),
      sufficient(needs('PROCESS_DEFINITION', CREATE, 'processDefinitionId')),
      sufficient(needs('PROCESS_DEFINITION', CREATE, 'bpmnProcessId')),
    ),
    'CreateProcessInstance',
    'CreateProcessInstanceWithResult',
    'POST /process-instances',
  ),
  ...each(
    all(onInstance('READ_PROCESS_INSTANCE'), onInstance(CREATE)),
    `POST /grevy${INSTANCE}/restart`,
    `POST /grevy${INSTANCE}/restart-dry-run`,
  ),
  ...each(onInstance('CANCEL_PROCESS_INSTANCE'), 'CancelProcessInstance', `POST ${INSTANCE}/cancellation`),
  ...each(
    withCalled(onInstance(SUSPEND), undefined),
    `POST ${INSTANCE}/suspension`,
    `POST ${INSTANCE}/resumption`,
  ),
  ...each(
    modifies,
    'ModifyProcessInstance',
    `POST ${INSTANCE}/modification`,
    `POST /grevy${INSTANCE}/modification`,
    `POST /grevy${INSTANCE}/modification-dry-run`,
  ),
  ...each(
    all(onInstance(UPDATE), migratesToTarget),
    'MigrateProcessInstance',
    `POST ${INSTANCE}/migration`,
    `POST /grevy${INSTANCE}/migration`,
  ),
  ...each(recoversJobs, 'POST /grevy/jobs/retry-now', 'POST /grevy/jobs/release'),
  ...each(onInstance(UPDATE), 'AssignProcessInstanceBusinessId', `POST ${INSTANCE}/business-id-assignment`),
  [`POST ${INSTANCE}/deletion`]: onInstance('DELETE_PROCESS_INSTANCE'),
  [`POST ${INSTANCE}/incident-resolution`]: all(batch('RESOLVE_INCIDENT'), sufficient(onInstance(UPDATE))),
  ...each(
    onInstance(UPDATE),
    `POST /grevy${INSTANCE}/timers/firing`,
    `POST /grevy${INSTANCE}/timers/rescheduling`,
  ),
  ...each(
    firstOf(
      onKey('timerKey', ['start event'], onProcess(CREATE)),
      onKey('timerKey', ['part of instance'], onProcess(UPDATE)),
    ),
    'POST /grevy/timers/{timerKey}/firing',
    'POST /grevy/timers/{timerKey}/rescheduling',
  ),
  ...each(
    onKey('elementInstanceKey', IN_INSTANCE, onProcess(UPDATE)),
    'SetVariables',
    'PUT /element-instances/{elementInstanceKey}/variables',
  ),
  ...each(
    withCalledProcesses(onKey('elementInstanceKey', IN_INSTANCE, onProcess(UPDATE))),
    'POST /grevy/element-instances/{elementInstanceKey}/variable-edits',
    'POST /grevy/element-instances/{elementInstanceKey}/variable-edits/dry-run',
  ),
  // The loop may run in a calling or a called process, whose permission only the rule of the effect can check.
  'POST /grevy/element-instances/{elementInstanceKey}/row-skip': all(
    onKey('elementInstanceKey', IN_INSTANCE, onProcess('MODIFY_PROCESS_INSTANCE')),
    sufficient(({ rights }) => rights.has('PROCESS_DEFINITION', 'MODIFY_PROCESS_INSTANCE')),
  ),
  'POST /element-instances/ad-hoc-activities/{adHocSubProcessInstanceKey}/activation': onKey(
    'adHocSubProcessInstanceKey',
    IN_INSTANCE,
    onProcess(UPDATE),
  ),
  ...each(
    onKey('incidentKey', IN_INSTANCE, onProcess(UPDATE)),
    'ResolveIncident',
    'POST /incidents/{incidentKey}/resolution',
  ),
  ...each(
    (context) => {
      const { cases = [context.fields] } = context.fields;
      const updates = onKey('key', IN_INSTANCE, onProcess(UPDATE));
      const keys = (cases as readonly (typeof context.fields)[]).flatMap(
        ({ incidentKey = null, otherIncidentKeys }) => [incidentKey, ...listOf(otherIncidentKeys)],
      );
      return withCalledProcesses(all(...keys.map((key) => () => updates({ ...context, fields: { key } }))))(
        context,
      );
    },
    'POST /grevy/incidents/{incidentKey}/correction',
    'POST /grevy/incidents/{incidentKey}/correction/dry-run',
    'POST /grevy/incidents/correction/dry-run',
  ),

  ...each(firstOf(updatesJob, completesTaskAsJob), 'CompleteJob', 'POST /jobs/{jobKey}/completion'),
  ...each(updatesJob, 'FailJob', 'POST /jobs/{jobKey}/failure', 'ThrowError', 'POST /jobs/{jobKey}/error'),
  ...each(updatesJob, 'UpdateJobRetries', 'UpdateJobTimeout', 'UpdateJobPriority', 'PATCH /jobs/{jobKey}'),

  ...each(assigns, 'POST /user-tasks/{userTaskKey}/assignment', 'DELETE /user-tasks/{userTaskKey}/assignee'),
  'PATCH /user-tasks/{userTaskKey}': onTask('UPDATE'),
  'POST /grevy/user-tasks/{userTaskKey}/group-assignment': onTask('UPDATE'),
  'POST /user-tasks/{userTaskKey}/completion': onTask('COMPLETE'),

  ...each(needs('MESSAGE', 'CREATE', 'name'), 'PublishMessage', 'POST /messages/publication'),
  ...each(
    sufficient(all(createsAnywhere, needs('PROCESS_DEFINITION', UPDATE))),
    'BroadcastSignal',
    'POST /signals/broadcast',
    'POST /messages/correlation',
  ),
  'POST /grevy/messages/request-reply': sufficient(
    all(
      createsAnywhere,
      needs('PROCESS_DEFINITION', UPDATE),
      needs('PROCESS_DEFINITION', 'READ_PROCESS_INSTANCE'),
    ),
  ),
  ...each(sufficient(createsAnywhere), 'EvaluateConditional', 'POST /conditionals/evaluation'),

  ...each(
    firstOf(
      onKey('decisionDefinitionKey', ['decision'], onResource('DECISION_DEFINITION', EVALUATE)),
      onKey('decisionKey', ['decision'], onResource('DECISION_DEFINITION', EVALUATE)),
      sufficient(needs('DECISION_DEFINITION', EVALUATE, 'decisionDefinitionId')),
      sufficient(needs('DECISION_DEFINITION', EVALUATE, 'decisionId')),
    ),
    'EvaluateDecision',
    'POST /decision-definitions/evaluation',
  ),
  'POST /decision-instances/{decisionEvaluationKey}/deletion': sufficient(
    onKey('decisionEvaluationKey', ['evaluation'], ({ decisionIds }, rights) =>
      decisionIds?.every((id) => rights.has('DECISION_DEFINITION', 'DELETE_DECISION_INSTANCE', id)),
    ),
  ),

  'POST /process-instances/cancellation': all(batch('CANCEL_PROCESS_INSTANCE'), selects()),
  ...each(
    withCalled(all(batch(SUSPEND), selects()), false),
    'POST /process-instances/suspension',
    'POST /process-instances/resumption',
  ),
  'POST /process-instances/incident-resolution': all(batch('RESOLVE_INCIDENT'), selects()),
  ...each(
    all(batch('MODIFY_PROCESS_INSTANCE'), selects()),
    'POST /process-instances/modification',
    'POST /grevy/process-instances/modification',
  ),
  ...each(
    all(batch('DELETE_PROCESS_INSTANCE'), selects()),
    'POST /process-instances/deletion',
    'POST /grevy/process-instances/erasure',
    'POST /grevy/process-instances/erasure-dry-run',
  ),
  [`POST /grevy${INSTANCE}/erasure`]: all(
    batch('DELETE_PROCESS_INSTANCE'),
    onInstance('DELETE_PROCESS_INSTANCE'),
    onCase('DELETE_PROCESS_INSTANCE'),
  ),
  ...each(
    all(batch('MIGRATE_PROCESS_INSTANCE'), selects(), migratesToTarget),
    'POST /process-instances/migration',
    'POST /grevy/process-instances/migration',
  ),
  'POST /jobs/batch-update': all(batch('UPDATE_JOB'), selects()),
  'POST /decision-instances/deletion': all(
    batch('DELETE_DECISION_INSTANCE'),
    selects('DECISION_DEFINITION', 'READ_DECISION_INSTANCE'),
  ),
  ...each(
    needs('BATCH', 'UPDATE'),
    ...['cancellation', 'suspension', 'resumption'].map(
      (name) => `POST /batch-operations/{batchOperationKey}/${name}`,
    ),
  ),

  ...management('/cluster-variables/global', 'CLUSTER_VARIABLE', 'name'),
  ...management('/cluster-variables/tenants/{tenantId}', 'CLUSTER_VARIABLE', 'name'),
  ...each(
    needs('PROCESS_DEFINITION', 'SUSPEND_PROCESS_INSTANCE', 'processDefinitionId'),
    'POST /grevy/schedules/pause',
    'POST /grevy/schedules/resumption',
    'PUT /grevy/job-policies',
    ...['pause', 'resumption', 'deletion'].map((name) => `POST /grevy/job-policies/${name}`),
  ),
  'POST /global-task-listeners': needs('GLOBAL_LISTENER', 'CREATE_TASK_LISTENER'),
  'PUT /global-task-listeners/{id}': needs('GLOBAL_LISTENER', 'UPDATE_TASK_LISTENER'),
  'DELETE /global-task-listeners/{id}': needs('GLOBAL_LISTENER', 'DELETE_TASK_LISTENER'),
  ...management('/users', 'USER', 'username'),
  'DELETE /grevy/people/{username}': needs('USER', 'DELETE', 'username'),
  'PUT /grevy/people/{username}/departure': needs('USER', 'UPDATE', 'username'),
  'DELETE /grevy/people/{username}/departure': needs('USER', 'UPDATE', 'username'),
  'PUT /grevy/password': ({ rights, fields }) => fields['currentPassword'] === rights.username,
  ...each(
    changesImport,
    ...[
      'begin',
      'resources',
      'instances',
      'messages',
      'release',
      'abort',
      'hold',
      'hold/lift',
      'history',
    ].map((step) => `POST /grevy/import/${step}`),
  ),
  'POST /grevy/ready-roles': changesReadyRole('CREATE'),
  'POST /grevy/ready-roles/revocation': changesReadyRole('DELETE'),
  ...management('/mapping-rules', 'MAPPING_RULE', 'mappingRuleId'),
  ...management('/authorizations', 'AUTHORIZATION', 'authorizationKey'),
  ...Object.fromEntries(CONTAINERS.flatMap((container) => Object.entries(containerRules(container)))),
};

/** An import also needs every tenant that has definitions or messages. The oracle knows only which tenants have ever had some. */
function changesImport({ rights, entities }: RequestContext): Verdict {
  if (!rights.has('AUTHORIZATION', 'CREATE')) return false;
  const kinds = ['process', 'decision requirements', 'form', 'resource', 'message'] as const;
  return (
    kinds.every((kind) => entities.ofKind(kind).every(({ tenantId }) => rights.hasTenant(tenantId))) ||
    undefined
  );
}

function management(path: string, resourceType: string, idField: string): Rules {
  return {
    [`POST ${path}`]: needs(resourceType, 'CREATE', idField),
    [`PUT ${path}/{${idField}}`]: needs(resourceType, 'UPDATE', idField),
    [`DELETE ${path}/{${idField}}`]: needs(resourceType, 'DELETE', idField),
  };
}

/** Returns the rules for a group, role or tenant. Changing its members needs the permission `UPDATE` on it. */
function containerRules([plural, resourceType, idField, members]: (typeof CONTAINERS)[number]): Rules {
  const paths = members.map((member) => `/${plural}/{${idField}}/${member}/{${MEMBER_ID_FIELDS[member]}}`);
  return {
    ...management(`/${plural}`, resourceType, idField),
    ...each(
      needs(resourceType, 'UPDATE', idField),
      ...paths.flatMap((path) => [`PUT ${path}`, `DELETE ${path}`]),
    ),
  };
}

/**
 * The access rule for granting or revoking a predefined role. Depending on the grantee's existing authorizations, the caller may
 * also need `UPDATE`. If the caller lacks it, either response is accepted, and only the request's effects are checked.
 */
function changesReadyRole(permission: string): Rule {
  return all(needs('AUTHORIZATION', permission), sufficient(needs('AUTHORIZATION', 'UPDATE')));
}

function batch(kind: string): Rule {
  return ({ rights }) => rights.mayCreateBatch(kind);
}

function completesTaskAsJob(context: RequestContext): Verdict {
  return onTask('COMPLETE')({ ...context, fields: { userTaskKey: context.fields['jobKey'] } });
}

/** The rule for assigning a task. An assignment that may override the assignee needs `UPDATE`, even to assign the caller. */
function assigns(context: RequestContext): Verdict {
  const assignee = textOf(context.fields['assignee']);
  if (assignee !== '' && context.fields['allowOverride'] !== false) return onTask('UPDATE')(context);
  return onKey('userTaskKey', ['native task', 'job'], ({ resourceId, people, isChanging }, rights) =>
    people === undefined || isChanging === true ? undefined : rights.mayAssign(resourceId, people, assignee),
  )(context);
}

/**
 * The access rule for a process instance modification. It gives no verdict if an instruction names an element instance, because
 * that may belong to another process, which the caller may not modify.
 */
function modifies(context: RequestContext): Verdict {
  const permission = 'MODIFY_PROCESS_INSTANCE';
  const verdict = onInstance(permission)(context);
  const isNamed = /elementInstanceKey/i.test(JSON.stringify(context.fields));
  return verdict === true && isNamed && !context.rights.onProcess(permission, '*') ? undefined : verdict;
}

/**
 * Extends an access rule to requests with `includeCalledInstances`, which also affect instances of other processes.
 * @param otherwise the verdict if `rule` allows such a request but the caller may not suspend the instances of every process
 */
function withCalled(rule: Rule, otherwise: Verdict): Rule {
  return (context) => {
    const verdict = rule(context);
    const mayLackOne =
      context.fields['includeCalledInstances'] === true && !context.rights.onProcess(SUSPEND, '*');
    return verdict === true && mayLackOne ? otherwise : verdict;
  };
}

function deletesResource(context: RequestContext): Verdict {
  return onKey(
    'resourceKey',
    ['process', 'decision requirements', 'form', 'resource'],
    ({ kind, resourceId }, rights) => {
      const mayDelete = rights.has('RESOURCE', DELETION_PERMISSIONS[kind] ?? '', resourceId);
      if (context.fields['deleteHistory'] !== true || !mayDelete) return mayDelete;
      const mayDeleteProcesses = rights.mayCreateBatch('DELETE_PROCESS_DEFINITION');
      if (kind !== 'decision requirements') return mayDeleteProcesses;
      // Deleting a decision requirements graph with its history needs one of two permissions: to delete process definitions or to
      // delete decision definitions. Which one depends on whether the graph has any history, which this rule does not know. So it
      // accepts either outcome if the caller has only one of them.
      return mayDeleteProcesses === rights.mayCreateBatch('DELETE_DECISION_DEFINITION')
        ? mayDeleteProcesses
        : undefined;
    },
  )(context);
}

/**
 * Adapts a rule to requests that refresh copies, and so may also change called processes. Only the engine knows which ones, so
 * the verdict is left open unless the caller may update all processes.
 */
function withCalledProcesses(rule: Rule): Rule {
  return all(rule, ({ rights, fields }) =>
    fields['refreshCopies'] === false || rights.has('PROCESS_DEFINITION', UPDATE, '*') ? true : undefined,
  );
}
