/** Rejects callers who lack an operation's permission, and defines the permissions that many operations share (spec 32 §4). */
import { authorize } from '@grevy/gateway';
import { beyondTaskListReason, TASK_LIST_OPERATIONS } from '@grevy/identity';
import {
  type BatchOperationType,
  isPermittedAnywhere,
  isPerResource,
  missingPermission,
  perResource,
  type RequiredPermission,
  unauthorizedReadReason,
  unlimitedPermissions,
} from '@grevy/protocol';
import { type Filter, permissionToFilter } from '@grevy/read-model';
import type { Call } from './call.js';
import { forbidden, Problem } from './problem.js';

export const READS_DEFINITIONS = perResource('PROCESS_DEFINITION.READ_PROCESS_DEFINITION');
export const READS_INSTANCES = perResource('PROCESS_DEFINITION.READ_PROCESS_INSTANCE');
export const READS_USER_TASKS = perResource('PROCESS_DEFINITION.READ_USER_TASK', 'USER_TASK.READ');

/** The common part of the GET operations whose response depends only on the instances that the caller may read. */
export const INSTANCE_QUERY = { method: 'GET', permission: READS_INSTANCES, isShared: true } as const;

interface Permitted {
  readonly method: string;
  readonly path: string;
  readonly permission: RequiredPermission;
}

/**
 * Checks the caller's permission before an operation begins.
 * @throws Problem or GrpcError if the caller lacks it
 */
export function checkPermission(
  operation: Permitted & { readonly writes: boolean },
  call: Call,
  resourceId?: string,
): void {
  if (operation.writes) {
    authorize(call.access, operation.permission, resourceId);
    return checkTaskListFields(operation, {}, call, resourceId);
  }
  const missing = missingPermission(call.access.permissions, operation.permission, resourceId);
  if (missing !== undefined) throw forbidden(unauthorizedReadReason(missing));
}

/**
 * Checks that a caller with only the task list role `requester` or `clerk` uses just the operations and fields that these roles
 * allow (ADR 205). It is used for changes whose permissions the engine does not check.
 * @throws Problem (FORBIDDEN) for any other operation or field
 */
export function checkTaskListFields(
  { method, path, permission }: Permitted,
  fields: object,
  { access }: Call,
  resourceId?: string,
): void {
  if (missingPermission(unlimitedPermissions(access.permissions), permission, resourceId) === undefined)
    return;
  const allowed = TASK_LIST_OPERATIONS[`${method} ${path}`];
  if (allowed === undefined) throw forbidden(beyondTaskListReason(`call ${method} ${path}`));
  const absent: readonly unknown[] = [undefined, null, '', '{}'];
  for (const [name, value] of Object.entries(fields)) {
    if (!absent.includes(value) && !allowed.includes(name))
      throw forbidden(beyondTaskListReason(`set '${name}'`));
  }
}

/**
 * Rejects a filter by business data if the caller may read no such data, because the selection would be empty without an
 * explanation.
 * @throws Problem (FORBIDDEN)
 */
export function checkSelection(type: BatchOperationType, filter: Filter, { access }: Call): void {
  const permission = permissionToFilter(type, filter);
  if (permission === undefined || isPermittedAnywhere(access.permissions, permission)) return;
  throw forbidden(
    `${unauthorizedReadReason(permission)}, which a filter by variables or other business data needs`,
  );
}

/**
 * Runs a read, and turns its 404 into a 403 if the entity is only hidden by a missing permission. An entity of another tenant
 * stays a 404.
 */
export function readOrRefuse<Result>(
  permission: RequiredPermission,
  call: Call,
  read: (call: Call) => Promise<Result> | Result,
): Promise<Result> | Result {
  if (call.access.permissions.kind === 'all' || !isPerResource(permission)) return read(call);
  const attempt = async (reader: Call): Promise<Result> => read(reader);
  return attempt(call).catch(async (error: unknown) => {
    if (!(error instanceof Problem) || error.status !== 404) throw error;
    await attempt(call.withAllPermissions());
    throw forbidden(unauthorizedReadReason(permission.perResource[0]));
  });
}
