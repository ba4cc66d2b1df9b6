/** Everything that can be searched, by its name in the API. */
import type { Permission } from '@grevy/protocol';
import type { EntityKind } from '../query.js';
import type { Entity } from '../search/searchable.js';
import { AUDIT_LOGS } from './audit-logs/fields.js';
import { BATCH_OPERATION_ITEMS, BATCH_OPERATIONS } from './batch-operations/fields.js';
import { CLUSTER_VARIABLES } from './cluster-variables/fields.js';
import { CORRELATED_MESSAGE_SUBSCRIPTIONS } from './correlated-message-subscriptions/fields.js';
import { DECISION_INSTANCES } from './decision-instances/fields.js';
import { DECISION_DEFINITIONS, DECISION_REQUIREMENTS } from './decision-definitions/fields.js';
import { ELEMENT_INSTANCES } from './element-instances/fields.js';
import { GLOBAL_TASK_LISTENERS } from './global-task-listeners/fields.js';
import { INCIDENTS } from './incidents/fields.js';
import { JOBS } from './jobs/fields.js';
import { MESSAGE_SUBSCRIPTIONS } from './message-subscriptions/fields.js';
import { PROCESS_DEFINITIONS } from './process-definitions/fields.js';
import { PROCESS_INSTANCES } from './process-instances/fields.js';
import { USER_TASKS } from './user-tasks/fields.js';
import { VARIABLES } from './variables/fields.js';

export const ENTITIES: Readonly<Record<EntityKind, Entity>> = {
  'process-definitions': PROCESS_DEFINITIONS,
  'process-instances': PROCESS_INSTANCES,
  'element-instances': ELEMENT_INSTANCES,
  variables: VARIABLES,
  'cluster-variables': CLUSTER_VARIABLES,
  incidents: INCIDENTS,
  jobs: JOBS,
  'message-subscriptions': MESSAGE_SUBSCRIPTIONS,
  'correlated-message-subscriptions': CORRELATED_MESSAGE_SUBSCRIPTIONS,
  'decision-definitions': DECISION_DEFINITIONS,
  'decision-requirements': DECISION_REQUIREMENTS,
  'decision-instances': DECISION_INSTANCES,
  'batch-operations': BATCH_OPERATIONS,
  'batch-operation-items': BATCH_OPERATION_ITEMS,
  'user-tasks': USER_TASKS,
  'global-task-listeners': GLOBAL_TASK_LISTENERS,
  'audit-logs': AUDIT_LOGS,
};

export function permissionToRead(kind: EntityKind): Permission {
  return ENTITIES[kind].permission.name;
}

/** The fields that have the same value in every row, as `kind.field`. */
export function constantFields(): string[] {
  return Object.entries(ENTITIES).flatMap(([kind, { constants }]) =>
    Object.keys(constants).map((name) => `${kind}.${name}`),
  );
}
