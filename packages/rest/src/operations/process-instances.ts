/** The operations that start, read, change and cancel process instances. */
import {
  cancellationRequest,
  createProcessInstanceResult,
  listOf,
  processInstanceBusinessIdAssignmentInstruction,
  processInstanceCallHierarchyEntry,
  processInstanceCreationInstruction,
  processInstanceElementStatisticsQueryResult,
  processInstanceMigrationInstruction,
  processInstanceModificationInstruction,
  processInstanceSequenceFlowsQueryResult,
} from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { assignBusinessId } from '@grevy/gateway/commands/assign-business-id';
import { cancelProcessInstance } from '@grevy/gateway/commands/cancel-process-instance';
import { migrateProcessInstance } from '@grevy/gateway/commands/migrate-process-instance';
import { modifyProcessInstance } from '@grevy/gateway/commands/modify-process-instance';
import { perResource } from '@grevy/protocol';
import { ok } from '../response.js';
import { entity } from '../entity.js';
import { jsonBody, optionalJsonBody } from '../http/request-body.js';
import { operation } from '../operation.js';
import { createProcessInstance } from '../process-instances/creation.js';
import { modificationOf } from '../process-instances/modification.js';
import { get, search } from '../search.js';
import { incidentsWithin } from './incidents.js';
import { INSTANCE_QUERY, READS_INSTANCES } from '../permissions.js';
import { commandOperation } from '../command-operation.js';

export const PROCESS_INSTANCE_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/process-instances',
    summary: 'Start a process instance, and wait for its result if asked to',
    writes: true,
    permission: perResource('PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE'),
    headers: {
      'Idempotency-Key': 'A repetition with the same key gets the original response, and starts nothing.',
    },
    body: jsonBody(processInstanceCreationInstruction),
    response: ok(createProcessInstanceResult),
    handle: ({ body }, call) => createProcessInstance(body, call),
  }),
  search('process-instances', 'Search process instances'),
  get('/process-instances/{processInstanceKey}', 'A process instance', 'process-instances'),
  operation({
    ...INSTANCE_QUERY,
    path: '/process-instances/{processInstanceKey}/call-hierarchy',
    summary: 'The instances that have called an instance, from the root down to itself',
    response: ok(listOf(processInstanceCallHierarchyEntry)),
    handle: async ({ path: { processInstanceKey } }, call) => {
      await entity('process-instances', processInstanceKey, call);
      const callers = await call.ask('call-hierarchy', { processInstanceKey });
      return callers ?? [];
    },
  }),
  commandOperation({
    method: 'POST',
    path: '/process-instances/{processInstanceKey}/cancellation',
    summary: 'End a process instance',
    command: cancelProcessInstance,
    body: optionalJsonBody(cancellationRequest),
    request: ({ path, body }) => ({
      processInstanceKey: givenKey(path.processInstanceKey),
      operationReference: body.operationReference,
      skipListeners: body.skipListeners,
    }),
  }),
  commandOperation({
    method: 'POST',
    path: '/process-instances/{processInstanceKey}/business-id-assignment',
    summary: 'Give a running process instance its business id',
    command: assignBusinessId,
    body: jsonBody(processInstanceBusinessIdAssignmentInstruction),
    request: ({ path, body: { businessId } }) => ({
      processInstanceKey: givenKey(path.processInstanceKey),
      businessId,
    }),
  }),
  commandOperation({
    method: 'POST',
    path: '/process-instances/{processInstanceKey}/modification',
    summary: 'Activate, terminate and move elements of a running process instance',
    command: modifyProcessInstance,
    body: jsonBody(processInstanceModificationInstruction),
    request: ({ path: { processInstanceKey }, body }) => modificationOf(processInstanceKey, body),
  }),
  commandOperation({
    method: 'POST',
    path: '/process-instances/{processInstanceKey}/migration',
    summary: 'Move a running process instance to another process definition',
    command: migrateProcessInstance,
    body: jsonBody(processInstanceMigrationInstruction),
    request: ({ path, body }) => {
      const { targetProcessDefinitionKey, mappingInstructions } = body;
      return {
        processInstanceKey: givenKey(path.processInstanceKey),
        targetProcessDefinitionKey: givenKey(targetProcessDefinitionKey),
        mappingInstructions,
        operationReference: body.operationReference,
      };
    },
  }),
  incidentsWithin('/process-instances/{processInstanceKey}/incidents/search', 'process-instances'),
  operation({
    method: 'GET',
    path: '/process-instances/{processInstanceKey}/sequence-flows',
    summary: 'The sequence flows that an instance has taken',
    permission: READS_INSTANCES,
    response: ok(processInstanceSequenceFlowsQueryResult),
    handle: async ({ path: { processInstanceKey } }, call) => {
      const readModel = await call.readModel();
      const instance = await readModel.find('process-instances', processInstanceKey, call.access);
      if (instance === undefined) return { items: [] };
      const { rootProcessInstanceKey, processDefinitionKey, processDefinitionId, tenantId } = instance;
      const flows = await readModel.ask('sequence-flows', { of: { processInstanceKey } }, call.access);
      return {
        items: flows.map(({ sequenceFlowId }) => ({
          sequenceFlowId,
          processInstanceKey,
          rootProcessInstanceKey,
          processDefinitionKey,
          processDefinitionId,
          elementId: sequenceFlowId,
          tenantId,
        })),
      };
    },
  }),
  operation({
    ...INSTANCE_QUERY,
    path: '/process-instances/{processInstanceKey}/statistics/element-instances',
    summary: 'How many instances of each element are active, have incidents, or have ended',
    response: ok(processInstanceElementStatisticsQueryResult),
    handle: async ({ path: { processInstanceKey } }, call) => {
      const query = { of: { processInstanceKey } };
      return { items: await call.ask('element-statistics', query) };
    },
  }),
];
