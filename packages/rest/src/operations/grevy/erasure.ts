/** Erases finished process instances together with their called instances, messages and documents (ADR 125). */
import { caseErasureRequest, erasurePreview, erasureRequest, erasureResult } from '@grevy/api';
import { formatSkipped } from '@grevy/api/erasure-words';
import { authorize } from '@grevy/gateway';
import { permissionToCreate } from '@grevy/gateway/commands/create-batch-operation';
import { ITEM_PERMISSIONS } from '@grevy/read-model';
import { planErasure, startErasure } from '../../case-erasure.js';
import { entity } from '../../entity.js';
import { jsonBody, optionalJsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { conflict, forbidden } from '../../problem.js';
import { ok } from '../../response.js';
import { is } from '../../conditions.js';

const permission = permissionToCreate('DELETE_PROCESS_INSTANCE');

export const ERASURE_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/grevy/process-instances/erasure-dry-run',
    summary: 'What an erasure with this filter would erase, keep and skip',
    writes: false,
    permission,
    body: jsonBody(erasureRequest),
    response: ok(erasurePreview),
    handle: async ({ body }, call) => (await planErasure(call, body)).preview,
  }),
  operation({
    method: 'POST',
    path: '/grevy/process-instances/erasure',
    summary:
      'Erase the finished cases that match a filter, with their called instances, messages and documents',
    writes: true,
    permission,
    body: jsonBody(erasureRequest),
    response: ok(erasureResult),
    handle: async ({ body }, call) =>
      startErasure(call, await planErasure(call, body), body.operationReference),
  }),
  operation({
    method: 'POST',
    path: '/grevy/process-instances/{processInstanceKey}/erasure',
    summary: 'Erase a finished case with its called instances, messages and documents',
    writes: true,
    permission,
    body: optionalJsonBody(caseErasureRequest),
    response: ok(erasureResult),
    handle: async ({ path: { processInstanceKey }, body }, call) => {
      await call.currentReadModel(processInstanceKey);
      const instance = await entity('process-instances', processInstanceKey, call.withAllPermissions());
      authorize(call.access, ITEM_PERMISSIONS.DELETE_PROCESS_INSTANCE, instance.processDefinitionId);
      const plan = await planErasure(call, { ...body, filter: is('processInstanceKey', processInstanceKey) });
      const [skipped] = plan.preview.skipped;
      if (skipped !== undefined)
        throw (skipped.reason === 'FORBIDDEN' ? forbidden : conflict)(formatSkipped(skipped));
      return startErasure(call, plan, body.operationReference);
    },
  }),
];
