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
import { NO_CONTENT, ok } from '../response.js';
import { entity } from '../entity.js';
import { jsonBody, optionalJsonBody } from '../http/request-body.js';
import { operation } from '../operation.js';
import { createProcessInstance } from '../process-instances/creation.js';
import { modificationOf } from '../process-instances/modification.js';
import { get, search } from '../search.js';
import { incidentsWithin } from './incidents.js';
import { READS_INSTANCES } from '../permissions.js';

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
  search({
    path: '/process-instances/search',
    summary: 'Search process instances',
    kind: 'process-instances',
  }),
  get('/process-instances/{processInstanceKey}', 'A process instance', 'process-instances'),
  operation({
    method: 'GET',
    path: '/process-instances/{processInstanceKey}/call-hierarchy',
    summary: 'The instances that have called an instance, from the root down to itself',
    writes: false,
    permission: READS_INSTANCES,
    isShared: true,
    response: ok(listOf(processInstanceCallHierarchyEntry)),
    handle: async ({ path: { processInstanceKey } }, call) => {
      await entity('process-instances', processInstanceKey, call);
      const readModel = await call.readModel();
      const callers = await readModel.ask(
        'call-hierarchy',
        {
          processInstanceKey,
        },
        call.access,
      );
      return callers ?? [];
    },
  }),
  operation({
    method: 'POST',
    path: '/process-instances/{processInstanceKey}/cancellation',
    summary: 'End a process instance',
    writes: true,
    permission: cancelProcessInstance.permission,
    body: optionalJsonBody(cancellationRequest),
    response: NO_CONTENT,
    handle: async ({ path, body }, call) => {
      const request = {
        processInstanceKey: givenKey(path.processInstanceKey),
        operationReference: body.operationReference,
        skipListeners: body.skipListeners,
      };
      await call.send(cancelProcessInstance, request);
    },
  }),
  operation({
    method: 'POST',
    path: '/process-instances/{processInstanceKey}/business-id-assignment',
    summary: 'Give a running process instance its business id',
    writes: true,
    permission: assignBusinessId.permission,
    body: jsonBody(processInstanceBusinessIdAssignmentInstruction),
    response: NO_CONTENT,
    handle: async ({ path, body: { businessId } }, call) => {
      await call.send(assignBusinessId, {
        processInstanceKey: givenKey(path.processInstanceKey),
        businessId,
      });
    },
  }),
  operation({
    method: 'POST',
    path: '/process-instances/{processInstanceKey}/modification',
    summary: 'Activate, terminate and move elements of a running process instance',
    writes: true,
    permission: modifyProcessInstance.permission,
    body: jsonBody(processInstanceModificationInstruction),
    response: NO_CONTENT,
    handle: async ({ path: { processInstanceKey }, body }, call) => {
      await call.send(modifyProcessInstance, modificationOf(processInstanceKey, body));
    },
  }),
  operation({
    method: 'POST',
    path: '/process-instances/{processInstanceKey}/migration',
    summary: 'Move a running process instance to another process definition',
    writes: true,
    permission: migrateProcessInstance.permission,
    body: jsonBody(processInstanceMigrationInstruction),
    response: NO_CONTENT,
    handle: async ({ path, body }, call) => {
      const { targetProcessDefinitionKey, mappingInstructions } = body;
      await call.send(migrateProcessInstance, {
        processInstanceKey: givenKey(path.processInstanceKey),
        targetProcessDefinitionKey: givenKey(targetProcessDefinitionKey),
        mappingInstructions,
        operationReference: body.operationReference,
      });
    },
  }),
  incidentsWithin('/process-instances/{processInstanceKey}/incidents/search', 'process-instances'),
  operation({
    method: 'GET',
    path: '/process-instances/{processInstanceKey}/sequence-flows',
    summary: 'The sequence flows that an instance has taken',
    writes: false,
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
    method: 'GET',
    path: '/process-instances/{processInstanceKey}/statistics/element-instances',
    summary: 'How many instances of each element are active, have incidents, or have ended',
    writes: false,
    permission: READS_INSTANCES,
    isShared: true,
    response: ok(processInstanceElementStatisticsQueryResult),
    handle: async ({ path: { processInstanceKey } }, call) => {
      const readModel = await call.readModel();
      const query = { of: { processInstanceKey } };
      return { items: await readModel.ask('element-statistics', query, call.access) };
    },
  }),
];
