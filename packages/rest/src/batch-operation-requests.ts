/**
 * Creates and controls batch operations for a request. The partitions do the work (ADR 124); the response only waits until
 * every partition shows the change, so that the caller's next search sees it.
 */
import type { BatchOperation } from '@grevy/api';
import { authorize, givenKey, GrpcError, StatusCode } from '@grevy/gateway';
import {
  controlBatchOperation,
  type ControlBatchOperation,
} from '@grevy/gateway/commands/control-batch-operation';
import {
  createBatchOperation,
  type BatchOperationPlan,
  type CreatedBatchOperation,
} from '@grevy/gateway/commands/create-batch-operation';
import { type BatchOperationType, isPermitted, type Key, keyToText } from '@grevy/protocol';
import {
  type BatchOperationCheck,
  type Filter,
  hasWholeSelection,
  selectItems,
  showsBatchOperation,
} from '@grevy/read-model';
import type { Call } from './call.js';
import { entity } from './entity.js';
import { checkSelection } from './permissions.js';
import { conflict, Problem } from './problem.js';
import { withinSnapshot } from './selection-snapshot.js';

type Intent = ControlBatchOperation['intent'];

export interface BatchOperationCreated {
  readonly batchOperationKey: string;
  readonly batchOperationType: BatchOperationType;
}

/** For each intent, a check of the batch operation's state that holds once every partition has applied the command. */
const HAS_TAKEN_EFFECT: Readonly<Record<Intent, BatchOperationCheck>> = {
  SUSPEND: (operation) => operation.state === 'SUSPENDED' || hasEnded(operation),
  RESUME: ({ state }) => state !== 'SUSPENDED',
  CANCEL: hasEnded,
};

/** Creates a batch operation. Its items are selected once, after the read model has caught up with all acknowledged commands. */
export async function startBatchOperation(
  call: Call,
  plan: BatchOperationPlan,
  {
    filter,
    snapshot,
    operationReference,
  }: {
    readonly filter: Filter;
    readonly snapshot?: string | undefined;
    readonly operationReference?: bigint | undefined;
  },
): Promise<BatchOperationCreated> {
  checkSelection(plan.batchOperationType, filter, call);
  const readModel = await call.currentReadModel();
  if (plan.targetProcessDefinitionKey !== undefined)
    await authorizeTarget(plan.targetProcessDefinitionKey, call);
  const items = withinSnapshot(
    selectItems(readModel, plan.batchOperationType, filter, call.access),
    snapshot,
  );
  const created = await call.send(createBatchOperation, { plan, items, operationReference });
  // The operation runs even if the read model does not show it in time, so the caller gets its key in any case.
  await isShownInTime(call, keyToText(created.batchOperationKey), hasWholeSelection(created.itemCount));
  return responseTo(created);
}

/**
 * Checks the caller's permission on the target of a migration, because the items of a batch operation are executed without
 * permission checks.
 */
async function authorizeTarget(processDefinitionKey: Key, call: Call): Promise<void> {
  const permission = 'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE';
  if (isPermitted(call.access.permissions, permission)) return;
  const target = await entity(
    'process-definitions',
    keyToText(processDefinitionKey),
    call.withAllPermissions(),
  );
  authorize(call.access, permission, target.processDefinitionId);
}

export function responseTo({
  batchOperationKey,
  batchOperationType,
}: CreatedBatchOperation): BatchOperationCreated {
  return { batchOperationKey: keyToText(batchOperationKey), batchOperationType };
}

/**
 * Suspends, resumes or cancels a batch operation.
 * @throws Problem (DEADLINE_EXCEEDED) if a partition may not have applied the change yet
 */
export async function changeBatchOperation(call: Call, key: string, intent: Intent): Promise<void> {
  const verb = intent.toLowerCase();
  try {
    await call.send(controlBatchOperation, { batchOperationKey: givenKey(key), intent });
  } catch (error) {
    const isUnknown = error instanceof GrpcError && error.code === StatusCode.NOT_FOUND;
    if (!isUnknown || call.services.readModel === undefined) throw error;
    // The engine forgets an operation when it ends, so look it up in the read model to give a better error.
    const operation = await entity('batch-operations', key, call.withAllPermissions());
    const state = hasEnded(operation) ? operation.state : 'ending';
    throw conflict(`Expected to ${verb} the batch operation with key '${key}', but it is ${state}`);
  }
  if (call.services.readModel === undefined || (await isShownInTime(call, key, HAS_TAKEN_EFFECT[intent])))
    return;
  throw new Problem(
    504,
    'DEADLINE_EXCEEDED',
    `The request to ${verb} the batch operation with key '${key}' is recorded, but not every partition has confirmed ` +
      'it yet. It need not be sent again: the state of the operation changes when they have.',
  );
}

function hasEnded({ endDate }: BatchOperation): boolean {
  return endDate !== null;
}

async function isShownInTime(call: Call, key: string, isShown: BatchOperationCheck): Promise<boolean> {
  const { readModel, gateway } = call.services;
  return readModel !== undefined && showsBatchOperation(readModel, key, isShown, gateway.runtime, call);
}
