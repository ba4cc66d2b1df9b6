/** Maps the three token roles to sets of permissions, and derives from them the least role that an operation needs (ADR 145). */
import { isPerResource, type Permission, type RequiredPermission } from '@grevy/protocol';
import type { Role } from './roles.js';

/** The permission and the role that a command or an operation requires of its caller. */
export interface RequiredAccess {
  /** The required permission, or `none` if every authenticated caller is allowed. */
  readonly permission: RequiredPermission;
  /** Overrides the role that would be derived from the permission. Each use needs a comment that says why. */
  readonly leastRole?: Role | undefined;
}

const VIEWER: ReadonlySet<Permission> = new Set<Permission>([
  'AUDIT_LOG.READ',
  'AUTHORIZATION.READ',
  'BATCH.READ',
  'CLUSTER_VARIABLE.READ',
  'DECISION_DEFINITION.READ_DECISION_DEFINITION',
  'DECISION_DEFINITION.READ_DECISION_INSTANCE',
  'DECISION_REQUIREMENTS_DEFINITION.READ',
  'DOCUMENT.READ',
  'EXPRESSION.EVALUATE',
  'GLOBAL_LISTENER.READ_TASK_LISTENER',
  'GROUP.READ',
  'MAPPING_RULE.READ',
  'PROCESS_DEFINITION.READ_PROCESS_DEFINITION',
  'PROCESS_DEFINITION.READ_PROCESS_INSTANCE',
  'PROCESS_DEFINITION.READ_USER_TASK',
  'RESOURCE.READ',
  'ROLE.READ',
  'SECRET.READ',
  'SYSTEM.READ',
  'SYSTEM.READ_JOB_METRIC',
  'SYSTEM.READ_USAGE_METRIC',
  'TENANT.READ',
  'USER.READ',
  'USER_TASK.READ',
]);

const OPERATOR: ReadonlySet<Permission> = new Set<Permission>([
  ...VIEWER,
  'BATCH.CREATE',
  'BATCH.CREATE_BATCH_OPERATION_CANCEL_PROCESS_INSTANCE',
  'BATCH.CREATE_BATCH_OPERATION_DELETE_DECISION_INSTANCE',
  'BATCH.CREATE_BATCH_OPERATION_MIGRATE_PROCESS_INSTANCE',
  'BATCH.CREATE_BATCH_OPERATION_MODIFY_PROCESS_INSTANCE',
  'BATCH.CREATE_BATCH_OPERATION_RESOLVE_INCIDENT',
  'BATCH.CREATE_BATCH_OPERATION_SUSPEND_PROCESS_INSTANCE',
  'BATCH.CREATE_BATCH_OPERATION_UPDATE_JOB',
  'BATCH.UPDATE',
  'DECISION_DEFINITION.CREATE_DECISION_INSTANCE',
  'DECISION_DEFINITION.DELETE_DECISION_INSTANCE',
  'DOCUMENT.CREATE',
  'DOCUMENT.DELETE',
  'MESSAGE.CREATE',
  'PROCESS_DEFINITION.CANCEL_PROCESS_INSTANCE',
  'PROCESS_DEFINITION.CLAIM_USER_TASK',
  'PROCESS_DEFINITION.COMPLETE_USER_TASK',
  'PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE',
  'PROCESS_DEFINITION.MODIFY_PROCESS_INSTANCE',
  'PROCESS_DEFINITION.SUSPEND_PROCESS_INSTANCE',
  'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE',
  'PROCESS_DEFINITION.UPDATE_USER_TASK',
  'USER_TASK.CLAIM',
  'USER_TASK.COMPLETE',
  'USER_TASK.UPDATE',
]);

/**
 * Returns the lowest role that may run an operation. The role must have every permission that the operation lists, even if a user
 * needs only one of them. A permission that is in neither `VIEWER` nor `OPERATOR` requires `admin`.
 * @param writes whether the operation is known to change something, which rules out `viewer`
 */
export function leastRoleFor({ permission, leastRole }: RequiredAccess, writes = false): Role {
  if (leastRole !== undefined) return leastRole;
  const named = permissionsIn(permission);
  if (!writes && named.every((each) => VIEWER.has(each))) return 'viewer';
  return named.every((each) => OPERATOR.has(each)) ? 'operator' : 'admin';
}

function permissionsIn(required: RequiredPermission): readonly Permission[] {
  if (required === 'none') return [];
  if (typeof required === 'string') return [required];
  return isPerResource(required) ? required.perResource : required;
}
