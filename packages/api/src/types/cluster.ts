/** The schemas of the published API for the cluster and the server itself. */
import { tenantResource } from '../resources/identities.js';
import { listOf, mapOf, namedObject, object } from '../schema/composites.js';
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
import { nullable, optional } from '../schema/schema.js';
import { jobMetricsConfigurationResponse } from './jobs.js';

export const partition = namedObject('Partition', {
  partitionId: integer,
  role: choice('leader', 'follower', 'inactive'),
  health: choice('healthy', 'unhealthy', 'dead'),
  state: choice('active', 'joining', 'leaving'),
});

export const brokerInfo = namedObject('BrokerInfo', {
  nodeId: integer,
  brokerId: text,
  host: text,
  port: integer,
  partitions: listOf(partition),
  version: text,
});

export const camundaUserResult = namedObject('CamundaUserResult', {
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
});

export const clockPinRequest = namedObject('ClockPinRequest', {
  timestamp: int64,
});

export const clockAddRequest = namedObject('ClockAddRequest', { offset: text });

export const clockResult = namedObject('ClockResult', { timestamp: date });

export const expressionEvaluationRequest = namedObject('ExpressionEvaluationRequest', {
  expression: content,
  tenantId: optional(text),
  scopeKey: optional(key),
  variables: optional(document),
});

export const expressionEvaluationWarningItem = namedObject('ExpressionEvaluationWarningItem', {
  message: text,
});

export const expressionEvaluationResult = namedObject('ExpressionEvaluationResult', {
  expression: text,
  result: anyJson,
  warnings: listOf(expressionEvaluationWarningItem),
  referencedSecrets: listOf(object({ storeId: text, secretName: text })),
});

export const licenseResponse = namedObject('LicenseResponse', {
  validLicense: flag,
  licenseType: text,
  isCommercial: flag,
  expiresAt: nullable(date),
});

export const systemConfigurationResponse = namedObject('SystemConfigurationResponse', {
  jobMetrics: jobMetricsConfigurationResponse,
  authentication: object({ canLogout: flag, isLoginDelegated: flag }),
  cloud: object({ stage: nullable(text) }),
  components: object({ active: listOf(choice('operate', 'tasklist', 'admin')) }),
  deployment: object({ isMultiTenancyEnabled: flag, maxRequestSize: int64 }),
});

export const topologyResponse = namedObject('TopologyResponse', {
  brokers: listOf(brokerInfo),
  clusterId: nullable(text),
  clusterSize: integer,
  partitionsCount: integer,
  replicationFactor: integer,
  gatewayVersion: text,
  lastCompletedChangeId: text,
});

export const usageMetricsResponseItem = namedObject('UsageMetricsResponseItem', {
  processInstances: int64,
  decisionInstances: int64,
  assignees: int64,
});

export const usageMetricsResponse = namedObject('UsageMetricsResponse', {
  processInstances: int64,
  decisionInstances: int64,
  assignees: int64,
  activeTenants: int64,
  tenants: mapOf(usageMetricsResponseItem),
});
