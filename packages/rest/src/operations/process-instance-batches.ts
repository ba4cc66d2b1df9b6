/** The batch operations on process instances. The partitions do the work after the response (ADR 124). */
import {
  batchOperationCreatedResult,
  cancellationBatchOperationRequest,
  operationReferenceRequest,
  processInstanceBatchOperationRequest,
  processInstanceMigrationBatchOperationRequest,
  processInstanceModificationBatchOperationRequest,
  type Read,
} from '@grevy/api';
import { authorize, givenKey } from '@grevy/gateway';
import { type BatchOperationPlan, permissionToCreate } from '@grevy/gateway/commands/create-batch-operation';
import { deleteProcessInstanceHistory } from '@grevy/gateway/commands/delete-history';
import { keyFromText, repairingAccess } from '@grevy/protocol';
import { startBatchOperation } from '../batch-operation-requests.js';
import { NO_CONTENT, ok } from '../response.js';
import { entity, noSuch } from '../entity.js';
import { jsonBody, optionalJsonBody } from '../http/request-body.js';
import { POSITION_TIMEOUT_MS } from '../limits.js';
import { operation } from '../operation.js';
import { is } from '../conditions.js';

const response = ok(batchOperationCreatedResult);

export const PROCESS_INSTANCE_BATCH_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/process-instances/cancellation',
    summary: 'End all root instances that a filter lets through',
    writes: true,
    permission: permissionToCreate('CANCEL_PROCESS_INSTANCE'),
    body: jsonBody(cancellationBatchOperationRequest),
    response,
    handle: ({ body }, call) =>
      startBatchOperation(
        call,
        { batchOperationType: 'CANCEL_PROCESS_INSTANCE', skipsListeners: body.skipListeners === true },
        body,
      ),
  }),
  operation({
    method: 'POST',
    path: '/process-instances/incident-resolution',
    summary: 'Resolve the incidents of all instances that a filter lets through',
    writes: true,
    permission: permissionToCreate('RESOLVE_INCIDENT'),
    body: optionalJsonBody(processInstanceBatchOperationRequest),
    response,
    handle: ({ body }, call) => startBatchOperation(call, { batchOperationType: 'RESOLVE_INCIDENT' }, body),
  }),
  operation({
    method: 'POST',
    path: '/process-instances/modification',
    summary: 'Move the tokens of all instances that a filter lets through',
    writes: true,
    permission: permissionToCreate('MODIFY_PROCESS_INSTANCE'),
    body: jsonBody(processInstanceModificationBatchOperationRequest),
    response,
    handle: ({ body }, call) =>
      startBatchOperation(
        call,
        { batchOperationType: 'MODIFY_PROCESS_INSTANCE', moveInstructions: body.moveInstructions },
        body,
      ),
  }),
  operation({
    method: 'POST',
    path: '/process-instances/migration',
    summary: 'Move all instances that a filter lets through to another process definition',
    writes: true,
    permission: permissionToCreate('MIGRATE_PROCESS_INSTANCE'),
    body: jsonBody(processInstanceMigrationBatchOperationRequest),
    response,
    handle: ({ body }, call) => startBatchOperation(call, migrationOf(body.migrationPlan), body),
  }),
  operation({
    method: 'POST',
    path: '/process-instances/deletion',
    summary: 'Remove all finished instances that a filter lets through from the history',
    writes: true,
    permission: permissionToCreate('DELETE_PROCESS_INSTANCE'),
    body: jsonBody(processInstanceBatchOperationRequest),
    response,
    handle: ({ body }, call) =>
      startBatchOperation(call, { batchOperationType: 'DELETE_PROCESS_INSTANCE' }, body),
  }),
  operation({
    method: 'POST',
    path: '/process-instances/{processInstanceKey}/deletion',
    summary: 'Remove a finished instance from the history',
    writes: true,
    permission: deleteProcessInstanceHistory.permission,
    body: optionalJsonBody(operationReferenceRequest),
    response: NO_CONTENT,
    handle: async ({ path: { processInstanceKey }, body: { operationReference } }, call) => {
      const readModel = await call.currentReadModel(processInstanceKey);
      const { tenantId, processDefinitionId } = await entity(
        'process-instances',
        processInstanceKey,
        call.withAllPermissions(),
      );
      const resourceKey = givenKey(processInstanceKey);
      await call.send(deleteProcessInstanceHistory, {
        resourceKey,
        tenantId,
        definitionIds: [processDefinitionId],
        operationReference,
      });
      await call.reachedBy(readModel, POSITION_TIMEOUT_MS);
    },
  }),
  operation({
    method: 'POST',
    path: '/process-instances/{processInstanceKey}/incident-resolution',
    summary: 'Resolve all incidents of an instance',
    writes: true,
    permission: permissionToCreate('RESOLVE_INCIDENT'),
    response,
    handle: async ({ path: { processInstanceKey } }, call) => {
      const instance = await entity('process-instances', processInstanceKey, call.withAllPermissions());
      authorize(
        repairingAccess(call.access),
        'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE',
        instance.processDefinitionId,
      );
      return startBatchOperation(
        call,
        { batchOperationType: 'RESOLVE_INCIDENT' },
        { filter: is('processInstanceKey', processInstanceKey) },
      );
    },
  }),
];

export function migrationOf(
  plan: Read<typeof processInstanceMigrationBatchOperationRequest>['migrationPlan'],
): BatchOperationPlan {
  const targetProcessDefinitionKey = keyFromText(plan.targetProcessDefinitionKey);
  if (targetProcessDefinitionKey === undefined)
    throw noSuch('process-definitions', plan.targetProcessDefinitionKey);
  const { mappingInstructions } = plan;
  return { batchOperationType: 'MIGRATE_PROCESS_INSTANCE', targetProcessDefinitionKey, mappingInstructions };
}
