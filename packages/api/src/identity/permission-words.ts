/** Resources and permissions in plain words (spec 32 §4). */
import type { PermissionOn, ResourceType, UserTaskProperty } from '@grevy/protocol';

export interface ResourceWords<Permission extends string = string> {
  readonly singular: string;
  readonly plural: string;
  /** The label of the input for a resource's ID. It is undefined if users do not type IDs for this resource type. */
  readonly idLabel?: string;
  readonly permissions: Readonly<Record<Permission, string>>;
}

const MANAGEMENT = { READ: 'view', CREATE: 'create', UPDATE: 'change', DELETE: 'delete' } as const;
const WITH_MEMBERS = { ...MANAGEMENT, UPDATE: 'change and manage members' } as const;

function named(singular: string, idLabel?: string): Omit<ResourceWords, 'permissions'> {
  return { singular, plural: `${singular}s`, ...(idLabel !== undefined && { idLabel }) };
}

/** The wording for each resource type and its permissions. The most frequently granted entries come first. */
const WORDS: { readonly [Type in ResourceType]: ResourceWords<PermissionOn<Type>> } = {
  PROCESS_DEFINITION: {
    ...named('process', 'Process ID'),
    plural: 'processes',
    permissions: {
      READ_PROCESS_DEFINITION: 'view the model',
      READ_PROCESS_INSTANCE: 'view instances',
      CREATE_PROCESS_INSTANCE: 'start instances',
      UPDATE_PROCESS_INSTANCE: 'work on jobs and repair instances',
      MODIFY_PROCESS_INSTANCE: 'move tokens',
      CANCEL_PROCESS_INSTANCE: 'cancel instances',
      SUSPEND_PROCESS_INSTANCE: 'suspend and resume instances and schedules, and change job policies',
      DELETE_PROCESS_INSTANCE: 'delete instances',
      READ_USER_TASK: 'view tasks',
      CLAIM_USER_TASK: 'claim tasks',
      COMPLETE_USER_TASK: 'complete tasks',
      UPDATE_USER_TASK: 'assign and change tasks',
    },
  },
  COMPONENT: { ...named('web page'), permissions: { ACCESS: 'open' } },
  USER_TASK: {
    ...named('user task'),
    permissions: { READ: 'view', CLAIM: 'claim', COMPLETE: 'complete', UPDATE: 'assign and change' },
  },
  RESOURCE: {
    ...named('deployed resource', 'ID of the process, form or resource'),
    permissions: {
      READ: 'view',
      CREATE: 'deploy',
      DELETE_PROCESS: 'delete processes',
      DELETE_DRD: 'delete decisions',
      DELETE_FORM: 'delete forms',
      DELETE_RESOURCE: 'delete other resources',
    },
  },
  MESSAGE: { ...named('message', 'Message name'), permissions: { READ: 'view', CREATE: 'publish' } },
  DECISION_DEFINITION: {
    ...named('decision', 'Decision ID'),
    permissions: {
      READ_DECISION_DEFINITION: 'view the model',
      READ_DECISION_INSTANCE: 'view evaluations',
      CREATE_DECISION_INSTANCE: 'evaluate',
      DELETE_DECISION_INSTANCE: 'delete evaluations',
    },
  },
  DECISION_REQUIREMENTS_DEFINITION: {
    ...named('decision requirements diagram', 'ID of the diagram'),
    permissions: { READ: 'view' },
  },
  BATCH: {
    ...named('batch operation'),
    permissions: {
      READ: 'view',
      UPDATE: 'suspend and cancel',
      CREATE: 'start any kind',
      CREATE_BATCH_OPERATION_RESOLVE_INCIDENT: 'resolve incidents',
      CREATE_BATCH_OPERATION_UPDATE_JOB: 'update jobs',
      CREATE_BATCH_OPERATION_CANCEL_PROCESS_INSTANCE: 'cancel instances',
      CREATE_BATCH_OPERATION_SUSPEND_PROCESS_INSTANCE: 'suspend and resume instances',
      CREATE_BATCH_OPERATION_MIGRATE_PROCESS_INSTANCE: 'migrate instances',
      CREATE_BATCH_OPERATION_MODIFY_PROCESS_INSTANCE: 'move tokens',
      CREATE_BATCH_OPERATION_DELETE_PROCESS_INSTANCE: 'delete instances',
      CREATE_BATCH_OPERATION_DELETE_PROCESS_DEFINITION: 'delete processes',
      CREATE_BATCH_OPERATION_DELETE_DECISION_INSTANCE: 'delete evaluations',
      CREATE_BATCH_OPERATION_DELETE_DECISION_DEFINITION: 'delete decisions',
    },
  },
  DOCUMENT: { ...named('document'), permissions: { READ: 'download', CREATE: 'upload', DELETE: 'delete' } },
  CLUSTER_VARIABLE: { ...named('cluster variable', 'Variable name'), permissions: MANAGEMENT },
  SECRET: {
    ...named('secret', 'Reference, such as camunda.secrets.API_KEY'),
    permissions: { READ: 'view the name', REVEAL: 'read the value' },
  },
  EXPRESSION: { ...named('expression'), permissions: { EVALUATE: 'evaluate' } },
  GLOBAL_LISTENER: {
    ...named('global task listener'),
    permissions: {
      READ_TASK_LISTENER: 'view',
      CREATE_TASK_LISTENER: 'create',
      UPDATE_TASK_LISTENER: 'change',
      DELETE_TASK_LISTENER: 'delete',
    },
  },
  AUDIT_LOG: {
    ...named('audit log category', 'Category: ADMIN, DEPLOYED_RESOURCES or USER_TASKS'),
    plural: 'audit log categories',
    permissions: { READ: 'view' },
  },
  SYSTEM: {
    ...named('system function'),
    permissions: {
      READ: 'view the state',
      READ_USAGE_METRIC: 'view usage metrics',
      READ_JOB_METRIC: 'view job metrics',
      UPDATE: 'set the clock, and release a restored copy',
    },
  },
  USER: { ...named('user', 'Username'), permissions: MANAGEMENT },
  GROUP: { ...named('group', 'Group ID'), permissions: WITH_MEMBERS },
  ROLE: { ...named('role', 'Role ID'), permissions: WITH_MEMBERS },
  TENANT: { ...named('tenant', 'Tenant ID'), permissions: WITH_MEMBERS },
  MAPPING_RULE: { ...named('mapping rule', 'ID of the mapping rule'), permissions: MANAGEMENT },
  AUTHORIZATION: { ...named('authorization'), permissions: MANAGEMENT },
};

/** The wording by resource type. A newer server may have types that are missing here. */
export const RESOURCE_WORDS: ReadonlyMap<string, ResourceWords> = new Map(Object.entries(WORDS));

const TASK_PROPERTY_WORDS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    assignee: 'tasks assigned to them',
    candidateUsers: 'tasks offered to them',
    candidateGroups: 'tasks offered to their groups',
  } satisfies Record<UserTaskProperty, string>),
);

const PAGE_WORDS: ReadonlyMap<string, string> = new Map([
  ['operate', 'the monitor'],
  ['tasklist', 'the task list'],
  ['admin', 'the admin page'],
]);

export function isTaskProperty(resourceType: string, resource: string): boolean {
  return resourceType === 'USER_TASK' && TASK_PROPERTY_WORDS.has(resource);
}

/** Returns the fixed descriptions of a type's resources by resource ID, or undefined if the type has none. */
export function wellKnownResources(resourceType: string): ReadonlyMap<string, string> | undefined {
  if (resourceType === 'USER_TASK') return TASK_PROPERTY_WORDS;
  return resourceType === 'COMPONENT' ? PAGE_WORDS : undefined;
}

/** Formats a resource, as in `all processes`, `process 'order'` and `the task list`. */
export function formatResource(resourceType: string, resource: string): string {
  const { singular = resourceType, plural = resourceType } = RESOURCE_WORDS.get(resourceType) ?? {};
  if (resource === '*') return `all ${plural}`;
  // `identity` is the older name of the admin page.
  const words = wellKnownResources(resourceType)?.get(resource === 'identity' ? 'admin' : resource);
  return words ?? `${singular} '${resource}'`;
}

/** Formats permissions, as in `view instances, start instances`. */
export function formatPermissions(resourceType: string, permissions: readonly string[]): string {
  const words = RESOURCE_WORDS.get(resourceType)?.permissions ?? {};
  const known = Object.entries(words).filter(([name]) => permissions.includes(name));
  return [...known.map(([, text]) => text), ...permissions.filter((name) => !(name in words))].join(', ');
}
