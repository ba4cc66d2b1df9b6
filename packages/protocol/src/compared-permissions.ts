/**
 * The permissions that a command carries to its partition (spec 32 §6, ADR 149). Only the partition knows the process of a key
 * or the candidates of a task, and only the gateway knows what a caller was granted.
 */
import type { Access } from './access.js';
import { memoize } from './memoize.js';
import type { Sender } from './record.js';
import { isRepair, repairingAccess } from './repair-permission.js';
import {
  type GrantedPermissions,
  isPermitted,
  isPermittedAnywhere,
  type Permission,
  scopeOfPermission,
  unlimitedPermissions,
  withScopes,
} from './required-permissions.js';
import type { ValueType } from './value-types.js';

interface Compared {
  /** The permissions that the command needs. A caller who has all of them for every resource is not restricted. */
  readonly needed: readonly Permission[];
  /** Weaker permissions that are enough for some of these commands, such as claiming a user task. */
  readonly lesser?: readonly Permission[];
}

const CREATE = 'PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE';
const UPDATE = 'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE';

const ON_USER_TASKS = {
  needed: ['PROCESS_DEFINITION.UPDATE_USER_TASK'],
  lesser: [
    'PROCESS_DEFINITION.CLAIM_USER_TASK',
    'PROCESS_DEFINITION.COMPLETE_USER_TASK',
    'USER_TASK.UPDATE',
    'USER_TASK.CLAIM',
    'USER_TASK.COMPLETE',
  ],
} as const satisfies Compared;

/**
 * The permissions that are relevant for completing a job. They include the permissions on user tasks, because the job key in the
 * request may be the key of a native user task.
 */
const TO_COMPLETE_JOB: Compared = { needed: [UPDATE, ...ON_USER_TASKS.needed], lesser: ON_USER_TASKS.lesser };

const COMPARED_PERMISSIONS: Readonly<Partial<Record<ValueType, Compared>>> = {
  AD_HOC_SUB_PROCESS_INSTRUCTION: { needed: [UPDATE] },
  CONDITIONAL_EVALUATION: { needed: [CREATE] },
  DECISION_EVALUATION: { needed: ['DECISION_DEFINITION.CREATE_DECISION_INSTANCE'] },
  INCIDENT: { needed: [UPDATE] },
  JOB: { needed: [UPDATE] },
  JOB_BATCH: { needed: [UPDATE] },
  JOB_RECOVERY: { needed: [UPDATE] },
  MESSAGE_CORRELATION: { needed: [CREATE, UPDATE] },
  MULTI_INSTANCE: { needed: ['PROCESS_DEFINITION.MODIFY_PROCESS_INSTANCE'] },
  PROCESS_INSTANCE: { needed: ['PROCESS_DEFINITION.CANCEL_PROCESS_INSTANCE'] },
  PROCESS_INSTANCE_BUSINESS_ID: { needed: [UPDATE] },
  PROCESS_INSTANCE_CREATION: { needed: [CREATE] },
  PROCESS_INSTANCE_MIGRATION: { needed: [UPDATE] },
  PROCESS_INSTANCE_MODIFICATION: { needed: ['PROCESS_DEFINITION.MODIFY_PROCESS_INSTANCE'] },
  PROCESS_INSTANCE_SUSPENSION: { needed: ['PROCESS_DEFINITION.SUSPEND_PROCESS_INSTANCE'] },
  READY_ROLE: { needed: ['AUTHORIZATION.CREATE', 'AUTHORIZATION.UPDATE', 'AUTHORIZATION.DELETE'] },
  RESOURCE_DELETION: {
    needed: [
      'RESOURCE.DELETE_PROCESS',
      'RESOURCE.DELETE_DRD',
      'RESOURCE.DELETE_FORM',
      'RESOURCE.DELETE_RESOURCE',
    ],
  },
  SIGNAL: { needed: [CREATE, UPDATE] },
  TIMER: { needed: [CREATE, UPDATE] },
  USER_TASK: ON_USER_TASKS,
  VARIABLE_DOCUMENT: { needed: [UPDATE] },
};

/**
 * Caches the sender objects that were last built for each permissions object. The cache is effective because a gateway reuses a
 * caller's permissions object until the identity data changes.
 */
const lastSendersOf = memoize<
  GrantedPermissions,
  Map<Compared, { access: Access; sender: Sender | undefined }>
>(() => new Map());

/** Returns the sender to attach to a command. It includes permissions only if the partition has to check them. */
export function senderOfCommand(caller: Access, valueType: ValueType, intent: string): Sender | undefined {
  const access = isRepair(valueType, intent) ? repairingAccess(caller) : caller;
  const { permissions } = access;
  if (permissions.kind === 'all') return access.sender;
  const compared =
    valueType === 'JOB' && intent === 'COMPLETE' ? TO_COMPLETE_JOB : COMPARED_PERMISSIONS[valueType];
  if (compared === undefined) return access.sender;
  const lastSenders = lastSendersOf(permissions);
  const last = lastSenders.get(compared);
  if (last?.access.maskedVariables === access.maskedVariables && last.access.sender === access.sender)
    return last.sender;
  const sender = restrictedSender(access, permissions, compared);
  lastSenders.set(compared, { access, sender });
  return sender;
}

function restrictedSender(
  { sender, maskedVariables }: Access,
  permissions: GrantedPermissions,
  { needed, lesser = [] }: Compared,
): Sender | undefined {
  const unlimited = unlimitedPermissions(permissions);
  const hasAll = needed.every((permission) => isPermitted(unlimited, permission));
  if (hasAll && permissions.unlimitedProcessIds === undefined) return sender;
  const scopesIn = (held: GrantedPermissions) =>
    [...needed, ...lesser]
      .filter((permission) => isPermittedAnywhere(held, permission))
      .map((permission) => [permission, scopeOfPermission(held, permission)] as const);
  const { taskList, repairedProcessIds: _repairedProcessIds, ...granted } = permissions;
  const scopes = scopesIn(granted);
  const groups = scopes.some(([, { properties }]) => properties.includes('candidateGroups'))
    ? permissions.groups
    : [];
  const limited = taskList === undefined ? [] : scopesIn({ ...granted, grants: taskList.grants });
  const limit = limited.length > 0 && {
    taskList: { ...taskList, grants: withScopes(granted, limited).grants, maskedVariables },
  };
  return {
    kind: sender?.kind ?? 'user',
    name: sender?.name ?? permissions.username ?? '',
    permissions: withScopes({ ...granted, groups, ...limit }, scopes),
  };
}
