/**
 * Decides whether a request is one that the task list's web page could have sent. The roles `requester` and `clerk` permit only
 * such requests (ready-roles.md).
 */
import { keyFromText, NO_KEY } from '@grevy/protocol';
import type { Json, Product, Request } from '../../product.js';
import type { Directory } from './directory.js';
import { type JsonObject, objectOf, textOf } from './exchange.js';
import type { RequestContext, Verdict } from './request-rule.js';
import type { TaskPeople } from './rights.js';

interface Context extends RequestContext {
  readonly product: Product;
  readonly directory: Directory;
}

type Judge = (context: Context) => Verdict;
type Allowed = readonly [fields: RegExp, judge: Judge];

const TASK = '/user-tasks/{userTaskKey}';
const START: Allowed = [
  /^(processDefinition(Key|Id|Version)|bpmnProcessId|version|tenantId|request|awaitCompletion|fetchVariables|requestTimeout)$/,
  startsLatest,
];
const COMPLETION: Allowed = [
  /^(userTaskKey|jobKey|variables|keptValues|expectedVariables|checkForm|result)$/,
  onPeople(completes),
];

/**
 * The operations that a task list user may call, each with its allowed request fields and an additional check. A process may not
 * be started with variables, because only a start form permits them, and no generated model has one.
 */
const ALLOWED: Readonly<Record<string, Allowed>> = {
  'POST /process-instances': START,
  CreateProcessInstance: START,
  CreateProcessInstanceWithResult: START,
  [`POST ${TASK}/completion`]: COMPLETION,
  'POST /jobs/{jobKey}/completion': COMPLETION,
  CompleteJob: COMPLETION,
  [`POST ${TASK}/assignment`]: [/^(userTaskKey|assignee|allowOverride|expected)$/, onPeople(handsOver)],
  [`POST /grevy${TASK}/group-assignment`]: [/^(userTaskKey|groupId|expected)$/, onPeople(handsOver)],
  [`DELETE ${TASK}/assignee`]: [/^(userTaskKey|expectedAssignee)$/, () => true],
  [`PATCH ${TASK}`]: [
    /^(userTaskKey|changeset|expected)$/,
    ({ fields }) => Object.keys(objectOf(fields['changeset'])).every((name) => /Date$|^priority$/.test(name)),
  ],
  'POST /documents': [
    /^(file|metadata|storeId)$/,
    ({ fields }) => hasOnly(/^(fileName|contentType|size)$/, parsed(fields['metadata'])),
  ],
};

export function isOfTaskList({ api, operation }: Request, context: Context): Verdict {
  const allowed = ALLOWED[operation];
  // In gRPC, `operationReference` is unsigned, so a negative value arrives as 0 and must be checked as 0.
  const isZeroed = api === 'grpc' && Number(context.fields['operationReference']) < 0;
  const fields = { ...context.fields, ...(isZeroed && { operationReference: 0 }) };
  return allowed !== undefined && hasOnly(allowed[0], fields) && allowed[1](context);
}

function hasOnly(names: RegExp, fields: JsonObject): boolean {
  return Object.entries(fields).every(([name, value]) => names.test(name) || isAbsent(value));
}

export function isAbsent(value: Json | undefined): boolean {
  return /^(null|false|0|""|\[\]|\{\}|"\{\}")$/.test(JSON.stringify(value ?? null));
}

function parsed(text: Json | undefined): JsonObject {
  return objectOf(JSON.parse(textOf(text) || '{}') as Json);
}

function startsLatest({ fields, product }: Context): Verdict {
  const state = product.replayedStateOf(1);
  const id = textOf(fields['processDefinitionId'] ?? fields['bpmnProcessId']);
  const version = Number(fields['processDefinitionVersion'] ?? fields['version'] ?? -1);
  if (id !== '' && version < 0) return true;
  const started =
    id === ''
      ? state.activeProcess(keyFromText(textOf(fields['processDefinitionKey'])) ?? NO_KEY)
      : state.processByVersion(id, version, textOf(fields['tenantId']) || '<default>');
  if (started === undefined) return undefined;
  const { bpmnProcessId, tenantId } = started.value;
  return state.latestProcess(bpmnProcessId, tenantId)?.value.version === started.value.version;
}

function onPeople(judge: (people: TaskPeople, context: Context) => Verdict): Judge {
  return (context) => {
    const task = context.entities.get(textOf(context.fields['userTaskKey'] ?? context.fields['jobKey']));
    return task?.people === undefined || task.isChanging === true ? undefined : judge(task.people, context);
  };
}

/**
 * Whether the task list's web page could have sent this request to complete a user task. Returns undefined if the task is
 * unassigned, or if the request has variables or a result. Those cases depend on the task's form and listeners, so this oracle
 * does not judge them.
 */
function completes({ assignee }: TaskPeople, { rights, fields }: Context): Verdict {
  if (![rights.username, ''].includes(assignee)) return false;
  return assignee !== '' && isAbsent(fields['variables']) && isAbsent(fields['result']) ? true : undefined;
}

function handsOver(people: TaskPeople, { fields, directory, entities }: Context): boolean {
  const assignee = textOf(fields['assignee']);
  const tenantId = entities.get(textOf(fields['userTaskKey']))?.tenantId ?? '';
  const isNewAssignee = !['', people.assignee].includes(assignee);
  if (isNewAssignee && !directory.rightsOf(assignee).hasTenant(tenantId)) return false;
  const { candidateUsers, candidateGroups } = people;
  if (candidateUsers.length + candidateGroups.length === 0) return true;
  if ('groupId' in fields) return candidateGroups.includes(textOf(fields['groupId']));
  return directory.rightsOf(assignee).isNamedBy(people);
}
