/** The state of the inbound connectors: their processes report it, and the monitor reads it (ADR 160). */
import {
  connectorOverview,
  connectorReportRequest,
  webhookClaimRequest,
  webhookClaimResult,
} from '@grevy/api';
import { claimWebhook } from '@grevy/gateway/commands/claim-webhook';
import {
  hasAccessToTenant,
  insufficientPermissionsReason,
  isPermitted,
  isPermittedAnywhere,
  perResource,
} from '@grevy/protocol';
import { connectorOverviewOf } from '../../connectors/connector-overview.js';
import { jsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { READS_DEFINITIONS } from '../../permissions.js';
import { forbidden } from '../../problem.js';
import { NO_CONTENT, ok } from '../../response.js';

/** The permission to report on connectors. It is the same as for working on the jobs of a process. */
const REPORTS = 'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE';

export const CONNECTOR_OPERATIONS = [
  operation({
    method: 'GET',
    path: '/grevy/connectors',
    summary: 'The processes that run connectors, and each inbound connector with its state and last events',
    permission: READS_DEFINITIONS,
    response: ok(connectorOverview),
    handle: async (_request, { services, access }) =>
      connectorOverviewOf(await services.server.connectors.list(), access),
  }),
  operation({
    method: 'POST',
    path: '/grevy/connectors/reports',
    summary: 'Report the state of inbound connectors, as `grevy connectors` does every few seconds',
    writes: true,
    permission: perResource(REPORTS),
    body: jsonBody(connectorReportRequest),
    response: NO_CONTENT,
    handle: async ({ body }, { services, access, userName }) => {
      if (access.permissions.kind !== 'all' && !isPermittedAnywhere(access.permissions, REPORTS))
        throw forbidden(insufficientPermissionsReason(REPORTS, undefined));
      const own = access.tenants.kind === 'all' ? null : access.tenants.tenantIds;
      await services.server.connectors.put({
        host: body.host,
        isStopping: body.isStopping,
        id: JSON.stringify([userName, body.runtimeId]),
        tenantIds: body.tenantIds?.filter((tenantId) => hasAccessToTenant(access, tenantId)) ?? own,
        listeners: body.listeners.filter(
          ({ tenantId, processDefinitionId }) =>
            hasAccessToTenant(access, tenantId) &&
            isPermitted(access.permissions, REPORTS, processDefinitionId),
        ),
      });
    },
  }),
  operation({
    method: 'POST',
    path: '/grevy/connectors/webhook-claims',
    summary: 'Claim a webhook ID for a tenant and get its owner, as `grevy connectors` does for each webhook',
    writes: true,
    permission: claimWebhook.permission,
    body: jsonBody(webhookClaimRequest),
    response: ok(webhookClaimResult),
    handle: ({ body }, call) => call.send(claimWebhook, body),
  }),
];
