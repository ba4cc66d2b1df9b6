/**
 * Derives from an operation's route which change it makes, for the audit log (ADR 127). A new operation is thus audited without a
 * declaration. A route that is missing from these tables gets the operation type UNKNOWN, which fails a test.
 */
import type { AuditedChange } from '@grevy/gateway';
import { type AuditedOperation, formatInstructions, OWNER_TYPES, type OwnerType } from '@grevy/protocol';

export interface Route {
  readonly method: string;
  readonly path: string;
}

/** The parts of a request that had been parsed before it was rejected. */
export interface NamedInRequest {
  readonly path: Readonly<Record<string, string>>;
  readonly query?: unknown;
  readonly body?: unknown;
}

type Subject = Pick<AuditedChange, 'entityType' | 'kind'>;

interface Collection extends Subject {
  /** The request properties that identify the entity if the path does not. */
  readonly idNames?: readonly string[];
}

/** Maps the first segment of a path to the type of entity that it addresses. */
const COLLECTIONS: Readonly<Record<string, Collection>> = {
  authorizations: { entityType: 'AUTHORIZATION' },
  'batch-operations': { entityType: 'BATCH' },
  clock: { entityType: 'RESOURCE', kind: 'Clock' },
  'cluster-variables': { entityType: 'VARIABLE', kind: 'Cluster variable', idNames: ['name'] },
  conditionals: { entityType: 'PROCESS_INSTANCE', kind: 'Conditional start' },
  connectors: { entityType: 'RESOURCE', kind: 'Connector report' },
  copy: { entityType: 'RESOURCE', kind: 'Restored copy' },
  'decision-definitions': {
    entityType: 'DECISION',
    idNames: ['decisionDefinitionId', 'decisionDefinitionKey'],
  },
  'decision-instances': { entityType: 'DECISION' },
  deployments: { entityType: 'RESOURCE' },
  documents: { entityType: 'RESOURCE', kind: 'Document', idNames: ['documentId'] },
  'element-instances': { entityType: 'VARIABLE' },
  'global-task-listeners': { entityType: 'RESOURCE', kind: 'Global task listener', idNames: ['id'] },
  groups: { entityType: 'GROUP', idNames: ['groupId'] },
  import: { entityType: 'RESOURCE', kind: 'Import', idNames: ['bundleId'] },
  incidents: { entityType: 'INCIDENT' },
  'job-policies': { entityType: 'RESOURCE', kind: 'Job policy', idNames: ['jobType'] },
  jobs: { entityType: 'JOB', idNames: ['type', 'jobKey', 'processInstanceKey', 'worker', 'jobType'] },
  'mapping-rules': { entityType: 'MAPPING_RULE', idNames: ['mappingRuleId'] },
  messages: { entityType: 'RESOURCE', kind: 'Message', idNames: ['name'] },
  password: { entityType: 'USER', kind: 'Password' },
  people: { entityType: 'USER', kind: 'Directory entry' },
  'process-instances': {
    entityType: 'PROCESS_INSTANCE',
    idNames: ['processDefinitionId', 'processDefinitionKey'],
  },
  'ready-roles': { entityType: 'AUTHORIZATION', kind: 'Ready role', idNames: ['role'] },
  resources: { entityType: 'RESOURCE' },
  roles: { entityType: 'ROLE', idNames: ['roleId'] },
  schedules: { entityType: 'RESOURCE', kind: 'Schedule', idNames: ['processDefinitionId'] },
  secrets: { entityType: 'RESOURCE', kind: 'Secret' },
  setup: { entityType: 'USER', idNames: ['username'] },
  signals: { entityType: 'RESOURCE', kind: 'Signal', idNames: ['signalName'] },
  tenants: { entityType: 'TENANT', idNames: ['tenantId'] },
  timers: { entityType: 'PROCESS_INSTANCE' },
  'user-tasks': { entityType: 'USER_TASK' },
  users: { entityType: 'USER', idNames: ['username'] },
};

type Action = Partial<Subject> & { readonly operationType?: AuditedOperation };

/**
 * Maps the last one or two segments of a path, optionally preceded by a method, to an action. If an action has no operation type,
 * the HTTP method determines it.
 */
const ACTIONS: Readonly<Record<string, Action>> = {
  'jobs/activation': { operationType: 'UPDATE', kind: 'Job activation' },
  'jobs/batch-update': { entityType: 'BATCH', operationType: 'CREATE' },
  'jobs/release': { operationType: 'UPDATE', kind: 'Job release' },
  'jobs/retry-now': { operationType: 'UPDATE', kind: 'Job retry' },
  'secrets/resolve': { operationType: 'EVALUATE' },
  'conditionals/evaluation': { operationType: 'CREATE' },
  'copy/release': { operationType: 'RESUME' },
  'import/history': { operationType: 'UPDATE' },
  'import/release': { operationType: 'COMPLETE' },
  'import/abort': { operationType: 'CANCEL' },
  'import/hold': { operationType: 'SUSPEND', kind: 'Export' },
  'hold/lift': { operationType: 'RESUME', kind: 'Export' },
  'import/state': { operationType: 'EVALUATE', kind: 'Export' },
  'PUT departure': { operationType: 'SUSPEND' },
  'DELETE departure': { operationType: 'RESUME' },
  activation: { entityType: 'PROCESS_INSTANCE', operationType: 'MODIFY', kind: 'Ad-hoc activation' },
  assignee: { operationType: 'UNASSIGN' },
  assignment: { operationType: 'ASSIGN' },
  'business-id-assignment': { operationType: 'UPDATE' },
  cancellation: { operationType: 'CANCEL' },
  completion: { operationType: 'COMPLETE' },
  correction: { entityType: 'VARIABLE', operationType: 'UPDATE' },
  deletion: { operationType: 'DELETE' },
  erasure: { operationType: 'DELETE' },
  error: { operationType: 'UPDATE', kind: 'Job error' },
  evaluation: { operationType: 'EVALUATE' },
  failure: { operationType: 'UPDATE', kind: 'Job failure' },
  firing: { operationType: 'MODIFY', kind: 'Timer' },
  'group-assignment': { operationType: 'ASSIGN' },
  'incident-resolution': { operationType: 'RESOLVE' },
  links: { kind: 'Document link' },
  migration: { operationType: 'MIGRATE' },
  modification: { operationType: 'MODIFY' },
  pause: { operationType: 'SUSPEND' },
  rescheduling: { operationType: 'MODIFY', kind: 'Timer' },
  reset: { operationType: 'UPDATE' },
  resolution: { operationType: 'RESOLVE' },
  resumption: { operationType: 'RESUME' },
  revocation: { operationType: 'DELETE' },
  'row-skip': { entityType: 'PROCESS_INSTANCE', operationType: 'MODIFY' },
  suspension: { operationType: 'SUSPEND' },
  'variable-edits': { entityType: 'VARIABLE', operationType: 'UPDATE' },
};

const BY_METHOD: Readonly<Record<string, AuditedOperation>> = {
  POST: 'CREATE',
  PUT: 'UPDATE',
  PATCH: 'UPDATE',
  DELETE: 'DELETE',
};

/** Maps the path parameter that names a member of a group, role or tenant to the member's type. */
const MEMBER_TYPES: Readonly<Record<string, OwnerType>> = {
  username: 'USER',
  clientId: 'CLIENT',
  groupId: 'GROUP',
  mappingRuleId: 'MAPPING_RULE',
  roleId: 'ROLE',
};

export function changeOfRoute({ method, path }: Route, request: NamedInRequest): AuditedChange {
  const segments = path.split('/').filter((segment) => segment !== '' && segment !== 'grevy');
  const collection = COLLECTIONS[segments[0] ?? ''];
  if (collection === undefined) return { entityType: 'RESOURCE', operationType: 'UNKNOWN', entityKey: path };
  const { idNames = [], ...subject } = collection;
  const textOf = (name: string) => textIn(request.body, name) ?? textIn(request.query, name);
  const [entity, member] = Object.entries(request.path).filter(
    ([name]) => name !== 'tenantId' || subject.entityType === 'TENANT',
  );
  const last = segments.at(-1) ?? '';
  const action = ACTIONS[segments.slice(-2).join('/')] ?? ACTIONS[`${method} ${last}`] ?? ACTIONS[last];
  const change: AuditedChange = {
    ...subject,
    operationType: BY_METHOD[method] ?? 'UNKNOWN',
    ...action,
    entityKey: entity?.[1] ?? idNames.map(textOf).find((id) => id !== undefined),
    tenantId: request.path['tenantId'] ?? textOf('tenantId'),
    related: relatedIn(request.body),
    note: instructionsIn(request.body),
  };
  const memberType = member && MEMBER_TYPES[member[0]];
  if (member !== undefined && memberType !== undefined) {
    const operationType = method === 'DELETE' ? 'UNASSIGN' : 'ASSIGN';
    return { ...change, operationType, related: { type: memberType, id: member[1] } };
  }
  const isOnManyInstances = segments[0]?.endsWith('-instances') === true && segments.length === 2;
  return isOnManyInstances ? { ...change, entityType: 'BATCH', operationType: 'CREATE' } : change;
}

/** The owner of an authorization, or the assignee of a task. */
function relatedIn(body: unknown): AuditedChange['related'] {
  const id = textIn(body, 'ownerId') ?? textIn(body, 'assignee');
  const type = OWNER_TYPES.find((each) => each === textIn(body, 'ownerType')) ?? 'USER';
  return id === undefined ? undefined : { type, id };
}

function instructionsIn(body: unknown): string {
  const idsIn = (listName: string, idName: string): readonly string[] => {
    const list = memberOf(body, listName);
    return Array.isArray(list) ? list.flatMap((each) => textIn(each, idName) ?? []) : [];
  };
  return formatInstructions({
    startInstructions: idsIn('startInstructions', 'elementId').map((elementId) => ({ elementId })),
    runtimeInstructions: idsIn('runtimeInstructions', 'afterElementId').map((afterElementId) => ({
      afterElementId,
    })),
  });
}

function memberOf(object: unknown, name: string): unknown {
  return typeof object === 'object' && object !== null ? Reflect.get(object, name) : undefined;
}

export function textIn(object: unknown, name: string): string | undefined {
  const value = memberOf(object, name);
  return typeof value === 'string' && value !== '' ? value : undefined;
}
