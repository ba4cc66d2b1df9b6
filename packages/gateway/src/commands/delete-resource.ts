/** Deletes a process definition or a decision requirements graph, and its history if the caller asks for that. */
import {
  type Access,
  isPermitted,
  keyFromText,
  keyToText,
  NO_KEY,
  perResource,
  scopeOfPermission,
  VALUE_TYPES,
  withAllPermissions,
  withScopes,
} from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { Caller } from '../caller.js';
import type { CommandServices, Referenced, UnaryCommand } from '../command.js';
import { type GivenKey, givenKeyText } from '../given-key.js';
import { GrpcError, StatusCode } from '../grpc/status.js';
import {
  type CreatedBatchOperation,
  logBatchOperation,
  permissionToCreate,
} from './create-batch-operation.js';
import { authorize } from '../authorize.js';

export interface DeleteResource extends Referenced {
  readonly resourceKey: GivenKey;
  readonly deleteHistory?: boolean | undefined;
  /**
   * Whether a process definition with running instances is drained instead of the deletion being rejected. Defaults to the
   * setting `drainsOverGrpc`.
   */
  readonly mayDrain?: boolean;
}

export interface DeletedResource {
  readonly resourceKey: string;
  /**
   * The batch operation that deletes the definition's history. It is undefined if the request does not ask to delete the history.
   * It is also undefined if the definition still has running instances, because the history of each is then deleted when it ends.
   */
  readonly batchOperation: HistoryDeletion | undefined;
}

interface HistoryDeletion extends CreatedBatchOperation {
  readonly batchOperationType: 'DELETE_DECISION_INSTANCE' | 'DELETE_PROCESS_INSTANCE';
}

/**
 * For each kind of resource: the permission to delete it, and the permissions to read it and its history. All of them are granted
 * on the same resource ID.
 */
const PERMISSIONS_ON_RESOURCE = {
  process: [
    'RESOURCE.DELETE_PROCESS',
    ['PROCESS_DEFINITION.READ_PROCESS_DEFINITION', 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE'],
  ],
  decisions: ['RESOURCE.DELETE_DRD', ['DECISION_REQUIREMENTS_DEFINITION.READ']],
} as const;

export const deleteResource: UnaryCommand<DeleteResource, DeletedResource> = {
  permission: perResource(
    'RESOURCE.DELETE_PROCESS',
    'RESOURCE.DELETE_DRD',
    'RESOURCE.DELETE_FORM',
    'RESOURCE.DELETE_RESOURCE',
  ),
  execute: async (request, caller, services) => {
    const resourceKey = givenKeyText(request.resourceKey);
    if (request.deleteHistory === true) {
      return { resourceKey, batchOperation: await deleteWithHistory(request, caller, services) };
    }
    await sendDeletion(request, caller, services);
    return { resourceKey, batchOperation: undefined };
  },
};

async function deleteWithHistory(
  request: DeleteResource,
  caller: Caller,
  services: CommandServices,
): Promise<HistoryDeletion | undefined> {
  const { resourceHistory } = services;
  const resourceKey = givenKeyText(request.resourceKey);
  const kind = await resourceHistory
    .kindOf(resourceKey, withAllPermissions(caller.access))
    .catch(historyUnavailable);
  authorize(
    caller.access,
    permissionToCreate(kind === 'decisions' ? 'DELETE_DECISION_DEFINITION' : 'DELETE_PROCESS_DEFINITION'),
  );
  try {
    await sendDeletion(request, caller, services);
  } catch (error) {
    // A resource that was deleted earlier is not found. That is not an error here, because its history can still be deleted.
    const isGone = error instanceof GrpcError && error.code === StatusCode.NOT_FOUND;
    if (!isGone || kind === 'unknown') throw error;
    await authorizeForDeleted(resourceKey, kind, caller.access, services);
  }
  const isDraining =
    kind === 'process' &&
    (await resourceHistory
      .hasRunningInstances(resourceKey, withAllPermissions(caller.access))
      .catch(historyUnavailable));
  // The instances whose history is to be deleted are selected only after the definition's deletion, so that an instance that
  // ended just before it is included.
  const items = await resourceHistory.itemsOf(resourceKey, caller.access).catch(historyUnavailable);
  if (isDraining && items.length === 0) return undefined;
  const batchOperationType = kind === 'decisions' ? 'DELETE_DECISION_INSTANCE' : 'DELETE_PROCESS_INSTANCE';
  const created = await logBatchOperation(
    { plan: { batchOperationType }, items: [items], operationReference: request.operationReference },
    caller,
    services.commands,
  );
  // A draining definition needs nothing more here. The partitions delete each running instance's history when it ends, and
  // finally the definition's history (ADR 119).
  if (isDraining) return undefined;
  if (kind !== 'unknown') await forgetDefinition(request, caller, services);
  // Wait for the read model to show the operation. The operation runs even if this times out, so the caller always gets its key.
  await resourceHistory.showsDeletion(keyToText(created.batchOperationKey), created.itemCount);
  return { ...created, batchOperationType };
}

/**
 * Checks whether the caller may delete the history of a resource that is already deleted. The permission depends on the
 * resource's ID, which only the read model still knows. The lookup there turns the caller's delete permissions into read
 * permissions, so it finds the resource only if the caller may delete it.
 */
async function authorizeForDeleted(
  resourceKey: string,
  kind: 'process' | 'decisions',
  access: Access,
  { resourceHistory }: CommandServices,
): Promise<void> {
  const { permissions } = access;
  const [toDelete, toRead] = PERMISSIONS_ON_RESOURCE[kind];
  if (permissions.kind === 'all' || isPermitted(permissions, toDelete)) return;
  const scope = scopeOfPermission(permissions, toDelete);
  const reader = {
    ...access,
    permissions: withScopes(
      permissions,
      toRead.map((each) => [each, scope]),
    ),
  };
  const found = await resourceHistory.kindOf(resourceKey, reader).catch(historyUnavailable);
  if (found === 'unknown') authorize(access, toDelete);
}

/** Makes the read models of all partitions forget the deleted definition (ADR 125). */
async function forgetDefinition(
  { resourceKey: givenKey, operationReference }: DeleteResource,
  caller: Caller,
  { commands }: CommandServices,
): Promise<void> {
  const resourceKey = keyFromText(givenKeyText(givenKey));
  if (resourceKey === undefined) return;
  const value = VALUE_TYPES.HISTORY_DELETION.value.create({ resourceKey, resourceType: 'DEFINITION' });
  await commands.sendToEveryPartition(
    { valueType: 'HISTORY_DELETION', intent: 'DELETE_DEFINITION', key: NO_KEY, value, operationReference },
    caller,
  );
}

async function sendDeletion(
  request: DeleteResource,
  caller: Caller,
  { commands, settings }: CommandServices,
): Promise<void> {
  const { mayDrain = settings.drainsOverGrpc, deleteHistory = false } = request;
  const draining = { mayDrain, deletesHistory: mayDrain && deleteHistory };
  await commands.sendByKey(
    {
      valueType: 'RESOURCE_DELETION',
      intent: 'DELETE',
      operationReference: request.operationReference,
      valueFor: (resourceKey) => VALUE_TYPES.RESOURCE_DELETION.value.create({ resourceKey, ...draining }),
      unknownKey: (key) => `Expected to delete resource but no resource found with key \`${key}\``,
    },
    request.resourceKey,
    caller,
  );
}

function historyUnavailable(error: unknown): never {
  if (error instanceof GrpcError) throw error;
  const reason = messageOf(error);
  throw new GrpcError(StatusCode.UNAVAILABLE, `The history of the resource cannot be deleted. ${reason}`);
}
