/**
 * The REST operations with which a client checks, before a deployment, whether the new models would break running instances (ADR
 * 304).
 */
import {
  boundModel,
  instanceGroup,
  instanceStatesRequest,
  listOf,
  object,
  runningVersion,
  scheduleState,
  text,
  type BoundModel,
} from '@grevy/api';
import { readScheduleState } from '@grevy/gateway/commands/schedules';
import { isPermitted, type Permission, perResource, unauthorizedReadReason } from '@grevy/protocol';
import { boundModels } from '../../bound-models.js';
import type { Call } from '../../call.js';
import { jsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { READS_INSTANCES } from '../../permissions.js';
import { forbidden } from '../../problem.js';
import { ok } from '../../response.js';
import { queryItems } from './query-items.js';

export const RUNNING_VERSION_OPERATIONS = [
  operation({
    method: 'GET',
    path: '/grevy/running-versions',
    summary: 'All process definitions of a tenant that have running instances',
    // The caller needs the permission on all processes. With a partial list, the check before a deployment would overlook running
    // instances that the deployment breaks.
    permission: 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE',
    query: { tenantId: text },
    response: ok(object({ items: listOf(runningVersion) })),
    handle: async ({ query }, call) => {
      const tenantId = call.services.gateway.tenants.ofRequest(
        'ListRunningVersions',
        query.tenantId,
        call.access,
      );
      await call.currentReadModel();
      return queryItems('running-versions', { tenantId }, call);
    },
  }),
  operation({
    method: 'GET',
    path: '/grevy/process-definitions/{processDefinitionKey}/models',
    summary:
      'The file of a process, and those of the forms, decisions and processes that its bindings select now',
    permission: perResource(
      'PROCESS_DEFINITION.READ_PROCESS_DEFINITION',
      'DECISION_DEFINITION.READ_DECISION_DEFINITION',
      'RESOURCE.READ',
    ),
    response: ok(object({ items: listOf(boundModel) })),
    handle: async ({ path }, call) => {
      const items = await boundModels(
        path.processDefinitionKey,
        await call.readModel(),
        call.services.gateway,
        call,
      );
      for (const model of items) checkReadable(model, items, call);
      return { items };
    },
  }),
  operation({
    method: 'POST',
    path: '/grevy/process-definitions/{processDefinitionKey}/instance-states',
    summary: 'Group the running instances by tokens, open jobs and variable types; equal groups may repeat',
    writes: false,
    permission: READS_INSTANCES,
    body: jsonBody(instanceStatesRequest),
    response: ok(object({ items: listOf(instanceGroup) })),
    handle: ({ path, body }, call) => queryItems('instance-states', { ...path, ...body }, call),
  }),
  operation({
    method: 'GET',
    path: '/grevy/schedules/state',
    summary:
      'The start timers and pauses of one process, with the checksum of its file and the clock of the engine',
    permission: 'PROCESS_DEFINITION.READ_PROCESS_DEFINITION',
    resourceId: ({ query }) => query.processDefinitionId,
    query: { tenantId: text, processDefinitionId: text },
    response: ok(scheduleState),
    handle: ({ query }, call) => {
      const { gateway } = call.services;
      const tenantId = gateway.tenants.ofRequest('GetScheduleState', query.tenantId, call.access);
      return readScheduleState({ tenantId, bpmnProcessId: query.processDefinitionId }, call, gateway);
    },
  }),
];

/**
 * Throws unless the caller may read the form or decision. A caller who may read all tasks of a process may also read its forms.
 */
function checkReadable({ kind, id, key }: BoundModel, models: readonly BoundModel[], { access }: Call): void {
  if (kind === 'process') return;
  const permission: Permission =
    kind === 'form' ? 'RESOURCE.READ' : 'DECISION_DEFINITION.READ_DECISION_DEFINITION';
  const showsForm = (process: BoundModel): boolean =>
    process.links.some((link) => link.key === key) &&
    isPermitted(access.permissions, 'PROCESS_DEFINITION.READ_USER_TASK', process.id);
  if (!isPermitted(access.permissions, permission, id) && !(kind === 'form' && models.some(showsForm)))
    throw forbidden(unauthorizedReadReason(permission));
}
