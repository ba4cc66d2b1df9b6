/** The schemas of the published API for the cluster and the server itself. */
import { tenantResource } from '../resources/identities.js';
import { listOf, mapOf, object } from '../schema/composites.js';
import {
  anyJson,
  choice,
  content,
  date,
  document,
  flag,
  int64,
  integer,
  key,
  text,
} from '../schema/scalars.js';
import { named, nullable, optional } from '../schema/schema.js';
import { jobMetricsConfigurationResponse } from './jobs.js';

export const partition = named(
  'Partition',
  object({
    partitionId: integer,
    role: choice('leader', 'follower', 'inactive'),
    health: choice('healthy', 'unhealthy', 'dead'),
    state: choice('active', 'joining', 'leaving'),
  }),
);

export const brokerInfo = named(
  'BrokerInfo',
  object({
    nodeId: integer,
    brokerId: text,
    host: text,
    port: integer,
    partitions: listOf(partition),
    version: text,
  }),
);

export const camundaUserResult = named(
  'CamundaUserResult',
  object({
    username: text,
    displayName: nullable(text),
    email: nullable(text),
    authorizedComponents: listOf(text),
    tenants: listOf(tenantResource.searchResult),
    groups: listOf(text),
    roles: listOf(text),
    salesPlanType: nullable(text),
    c8Links: mapOf(text),
    canLogout: flag,
  }),
);

export const clockPinRequest = named(
  'ClockPinRequest',
  object({
    timestamp: int64,
  }),
);

export const clockAddRequest = named('ClockAddRequest', object({ offset: text }));

export const clockResult = named('ClockResult', object({ timestamp: date }));

export const expressionEvaluationRequest = named(
  'ExpressionEvaluationRequest',
  object({
    expression: content,
    tenantId: optional(text),
    scopeKey: optional(key),
    variables: optional(document),
  }),
);

export const expressionEvaluationWarningItem = named(
  'ExpressionEvaluationWarningItem',
  object({
    message: text,
  }),
);

export const expressionEvaluationResult = named(
  'ExpressionEvaluationResult',
  object({
    expression: text,
    result: anyJson,
    warnings: listOf(expressionEvaluationWarningItem),
    referencedSecrets: listOf(object({ storeId: text, secretName: text })),
  }),
);

export const licenseResponse = named(
  'LicenseResponse',
  object({
    validLicense: flag,
    licenseType: text,
    isCommercial: flag,
    expiresAt: nullable(date),
  }),
);

export const systemConfigurationResponse = named(
  'SystemConfigurationResponse',
  object({
    jobMetrics: jobMetricsConfigurationResponse,
    authentication: object({ canLogout: flag, isLoginDelegated: flag }),
    cloud: object({ stage: nullable(text) }),
    components: object({ active: listOf(choice('operate', 'tasklist', 'admin')) }),
    deployment: object({ isMultiTenancyEnabled: flag, maxRequestSize: int64 }),
  }),
);

export const topologyResponse = named(
  'TopologyResponse',
  object({
    brokers: listOf(brokerInfo),
    clusterId: nullable(text),
    clusterSize: integer,
    partitionsCount: integer,
    replicationFactor: integer,
    gatewayVersion: text,
    lastCompletedChangeId: text,
  }),
);

export const usageMetricsResponseItem = named(
  'UsageMetricsResponseItem',
  object({
    processInstances: int64,
    decisionInstances: int64,
    assignees: int64,
  }),
);

export const usageMetricsResponse = named(
  'UsageMetricsResponse',
  object({
    processInstances: int64,
    decisionInstances: int64,
    assignees: int64,
    activeTenants: int64,
    tenants: mapOf(usageMetricsResponseItem),
  }),
);
