/** Every resource that the read model can search, by its name in the paths of the API. */
import type { Read } from '../schema/schema.js';
import { auditLogResource } from './audit-logs.js';
import { batchOperationItemResource } from './batch-operation-items.js';
import { batchOperationResource } from './batch-operations.js';
import { clusterVariableResource } from './cluster-variables.js';
import { correlatedMessageSubscriptionResource } from './correlated-message-subscriptions.js';
import { decisionDefinitionResource } from './decision-definitions.js';
import { decisionInstanceResource } from './decision-instances.js';
import { decisionRequirementsResource } from './decision-requirements.js';
import { elementInstanceResource } from './element-instances.js';
import { globalTaskListenerResource } from './global-task-listeners.js';
import { incidentResource } from './incidents.js';
import { jobResource } from './jobs.js';
import { linkedResourceResource } from './linked-resources.js';
import { messageSubscriptionResource } from './message-subscriptions.js';
import { processDefinitionResource } from './process-definitions.js';
import { processInstanceResource } from './process-instances.js';
import type { Resource } from './resource.js';
import { userTaskResource } from './user-tasks.js';
import { variableResource } from './variables.js';

/**
 * The names of the searchable resources. They are listed by hand, because deriving the type from the resource descriptions would
 * make all those descriptions part of the public types of `grevy`.
 */
export type ResourceKind =
  | 'process-definitions'
  | 'process-instances'
  | 'element-instances'
  | 'variables'
  | 'cluster-variables'
  | 'incidents'
  | 'jobs'
  | 'message-subscriptions'
  | 'correlated-message-subscriptions'
  | 'decision-definitions'
  | 'decision-requirements'
  | 'decision-instances'
  | 'batch-operations'
  | 'batch-operation-items'
  | 'user-tasks'
  | 'global-task-listeners'
  | 'resources'
  | 'audit-logs';

export const RESOURCES = {
  'process-definitions': processDefinitionResource,
  'process-instances': processInstanceResource,
  'element-instances': elementInstanceResource,
  variables: variableResource,
  'cluster-variables': clusterVariableResource,
  incidents: incidentResource,
  jobs: jobResource,
  'message-subscriptions': messageSubscriptionResource,
  'correlated-message-subscriptions': correlatedMessageSubscriptionResource,
  'decision-definitions': decisionDefinitionResource,
  'decision-requirements': decisionRequirementsResource,
  'decision-instances': decisionInstanceResource,
  'batch-operations': batchOperationResource,
  'batch-operation-items': batchOperationItemResource,
  'user-tasks': userTaskResource,
  'global-task-listeners': globalTaskListenerResource,
  resources: linkedResourceResource,
  'audit-logs': auditLogResource,
} satisfies Record<ResourceKind, Resource>;

/** An item of a search. */
export type RowOf<Kind extends ResourceKind> = Read<(typeof RESOURCES)[Kind]['searchResult']>;

/** What a request by key returns. */
export type WholeRowOf<Kind extends ResourceKind> = Read<(typeof RESOURCES)[Kind]['getResult']>;
