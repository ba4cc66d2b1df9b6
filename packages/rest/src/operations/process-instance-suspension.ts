/** Suspending and resuming process instances, singly and in batch operations (spec 36 §2). */
import { batchOperationCreatedResult, suspensionBatchOperationRequest, suspensionRequest } from '@grevy/api';
import { authorize, givenKey } from '@grevy/gateway';
import { permissionToCreate } from '@grevy/gateway/commands/create-batch-operation';
import {
  resumeProcessInstance,
  suspendProcessInstance,
} from '@grevy/gateway/commands/suspend-process-instance';
import { startBatchOperation } from '../batch-operation-requests.js';
import { jsonBody, optionalJsonBody } from '../http/request-body.js';
import { operation } from '../operation.js';
import { ok } from '../response.js';
import { commandOperation } from '../command-operation.js';

const CHANGES = [
  {
    name: 'suspension',
    command: suspendProcessInstance,
    batchOperationType: 'SUSPEND_PROCESS_INSTANCE',
    summary: 'Suspend a process instance: nothing moves in it until it is resumed',
    summaryOfBatch: 'Suspend all active instances that a filter lets through',
  },
  {
    name: 'resumption',
    command: resumeProcessInstance,
    batchOperationType: 'RESUME_PROCESS_INSTANCE',
    summary: 'Resume a suspended process instance',
    summaryOfBatch: 'Resume all suspended instances that a filter lets through',
  },
] as const;

export const SUSPENSION_OPERATIONS = CHANGES.flatMap(
  ({ name, command, batchOperationType, summary, summaryOfBatch }) => [
    commandOperation({
      method: 'POST',
      path: `/process-instances/{processInstanceKey}/${name}`,
      summary,
      command,
      body: optionalJsonBody(suspensionRequest),
      request: ({ path, body }) => ({ ...body, processInstanceKey: givenKey(path.processInstanceKey) }),
    }),
    operation({
      method: 'POST',
      path: `/process-instances/${name}`,
      summary: summaryOfBatch,
      writes: true,
      permission: permissionToCreate(batchOperationType),
      body: jsonBody(suspensionBatchOperationRequest),
      response: ok(batchOperationCreatedResult),
      handle: ({ body }, call) => {
        const { includeCalledInstances: includesCalledInstances = false } = body;
        // The selected instances may have called any process, and the batch operation does not check permissions per instance.
        // The caller therefore needs the permission for all processes.
        if (includesCalledInstances) authorize(call.access, 'PROCESS_DEFINITION.SUSPEND_PROCESS_INSTANCE');
        return startBatchOperation(call, { batchOperationType, includesCalledInstances }, body);
      },
    }),
  ],
);
