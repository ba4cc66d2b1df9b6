/** The operations that describe the cluster and the server. Clients call these first. */
import {
  camundaUserResult,
  date,
  flag,
  licenseResponse,
  optional,
  systemConfigurationResponse,
  text,
  topologyResponse,
  usageMetricsResponse,
} from '@grevy/api';
import type { PartitionTopology } from '@grevy/protocol';
import { NO_CONTENT, ok } from '../response.js';
import type { Call } from '../call.js';
import { authorizedComponents } from '../components.js';
import { operation } from '../operation.js';
import { unavailable } from '../problem.js';

export const CLUSTER_OPERATIONS = [
  operation({
    method: 'GET',
    path: '/status',
    summary: 'Whether a partition has a healthy leader',
    permission: 'none',
    response: NO_CONTENT,
    handle: (_request, { services }) => {
      const brokers = services.gateway.bus.topology()?.brokers ?? [];
      const isServing = brokers.some(({ partitions }) =>
        partitions.some(({ leader, health }) => leader && health === 'HEALTHY'),
      );
      if (!isServing) throw unavailable('No partition has a healthy leader.');
    },
  }),
  operation({
    method: 'GET',
    path: '/topology',
    summary: 'Brokers and partitions',
    permission: 'none',
    response: ok(topologyResponse),
    handle: async (_request, { services }) => {
      const changeId = (await services.server.lastCompletedChangeId?.()) ?? -1;
      const cluster = services.gateway.bus.topology();
      return {
        brokers: (cluster?.brokers ?? []).map((broker) => ({
          ...broker,
          brokerId: String(broker.nodeId),
          partitions: broker.partitions.map((partition) => ({
            partitionId: partition.partitionId,
            role: roleOf(partition),
            health: partition.health.toLowerCase(),
            state: partition.change?.toLowerCase() ?? 'active',
          })),
        })),
        clusterId: services.gateway.settings.clusterId,
        clusterSize: cluster?.clusterSize ?? 0,
        partitionsCount: cluster?.partitionsCount ?? 0,
        replicationFactor: cluster?.replicationFactor ?? 0,
        gatewayVersion: services.apiVersion,
        lastCompletedChangeId: String(changeId),
      };
    },
  }),
  operation({
    method: 'GET',
    path: '/license',
    summary: 'The licence of the server, which needs none',
    permission: 'none',
    response: ok(licenseResponse),
    handle: () => ({ validLicense: true, licenseType: 'unknown', isCommercial: false, expiresAt: null }),
  }),
  operation({
    method: 'GET',
    path: '/authentication/me',
    summary: 'Who makes the call',
    permission: 'none',
    response: ok(camundaUserResult),
    handle: (_request, call) => {
      const profile = call.signIn?.profile;
      return {
        username: call.userName ?? 'anonymous',
        displayName: profile?.displayName ?? call.userName ?? null,
        email: profile?.email ?? null,
        authorizedComponents: authorizedComponents(call.access.permissions),
        tenants: tenantsOf(call),
        groups: profile?.groupIds ?? call.signIn?.groups ?? [],
        roles: profile?.roleIds ?? [],
        salesPlanType: null,
        c8Links: {},
        canLogout: call.userName !== undefined,
      };
    },
  }),
  operation({
    method: 'GET',
    path: '/system/usage-metrics',
    summary: 'Process instances started, decisions evaluated and people assigned to user tasks in a period',
    permission: 'SYSTEM.READ_USAGE_METRIC',
    query: { startTime: date, endTime: date, tenantId: optional(text), withTenants: optional(flag, false) },
    response: ok(usageMetricsResponse),
    handle: async ({ query }, call) => {
      const { startTime: from, endTime: to, tenantId } = query;
      const all = await call.ask('usage', { from, to });
      const usages = all.filter((usage) => tenantId === undefined || usage.tenantId === tenantId);
      const sum = (field: 'processInstances' | 'decisionInstances'): number =>
        usages.reduce((total, usage) => total + usage[field], 0);
      const tenants = usages.map(
        ({ tenantId, assignees, ...usage }) => [tenantId, { ...usage, assignees: assignees.length }] as const,
      );
      return {
        processInstances: sum('processInstances'),
        decisionInstances: sum('decisionInstances'),
        assignees: new Set(usages.flatMap(({ assignees }) => assignees)).size,
        activeTenants: usages.length,
        tenants: query.withTenants ? Object.fromEntries(tenants) : {},
      };
    },
  }),
  operation({
    method: 'GET',
    path: '/system/configuration',
    summary: 'How the server is set up',
    permission: 'none',
    response: ok(systemConfigurationResponse),
    handle: (_request, { services: { gateway, hasPages } }) => ({
      jobMetrics: {
        enabled: false,
        exportInterval: 'PT0S',
        maxWorkerNameLength: 0,
        maxJobTypeLength: 0,
        maxTenantIdLength: 0,
        maxUniqueKeys: 0,
      },
      authentication: {
        canLogout: gateway.settings.authentication.mode !== 'none',
        isLoginDelegated: ['oidc', 'identity'].includes(gateway.settings.authentication.mode),
      },
      cloud: { stage: null },
      components: { active: hasPages ? ['operate', 'tasklist', 'admin'] : [] },
      deployment: {
        isMultiTenancyEnabled: gateway.settings.multiTenancyEnabled,
        maxRequestSize: gateway.settings.maxMessageSizeBytes,
      },
    }),
  }),
];

/** Returns the role of a partition. A partition that was shut down after an error is `inactive`. */
function roleOf({ leader, health }: PartitionTopology): 'leader' | 'follower' | 'inactive' {
  if (leader) return 'leader';
  return health === 'DEAD' ? 'inactive' : 'follower';
}

function tenantsOf(call: Call): readonly object[] {
  const stored = call.signIn?.profile?.tenants;
  if (stored !== undefined)
    return stored.map(({ id, name, description }) => ({ name, tenantId: id, description }));
  const { tenants } = call.services.gateway;
  return tenants
    .authorizedFor(call.access)
    .map((tenantId) => ({ name: tenantId, tenantId, description: null }));
}
