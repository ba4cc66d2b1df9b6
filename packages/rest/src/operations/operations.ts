/** All operations of the API: the one table behind the router, the checks and the OpenAPI description. */
import type { Operation } from '../operation.js';
import { AUDIT_LOG_OPERATIONS } from './audit-logs.js';
import { BATCH_OPERATION_OPERATIONS } from './batch-operations.js';
import { CLOCK_OPERATIONS } from './clock.js';
import { CLUSTER_VARIABLE_OPERATIONS } from './cluster-variables.js';
import { CLUSTER_OPERATIONS } from './cluster.js';
import { CONDITIONAL_OPERATIONS } from './conditionals.js';
import { DECISION_OPERATIONS } from './decisions.js';
import { DOCUMENT_OPERATIONS } from './documents.js';
import { ELEMENT_INSTANCE_OPERATIONS } from './element-instances.js';
import { EXPRESSION_OPERATIONS } from './expression.js';
import { GLOBAL_TASK_LISTENER_OPERATIONS } from './global-task-listeners.js';
import { answersOperation } from './grevy/answers.js';
import { CLUSTER_STATUS_OPERATIONS } from './grevy/cluster.js';
import { CONNECTOR_OPERATIONS } from './grevy/connectors.js';
import { DEFINITION_OPERATIONS } from './grevy/definitions.js';
import { HISTORY_EXPORT_OPERATIONS } from './grevy/history-export.js';
import { HISTORY_IMPORT_OPERATIONS } from './grevy/import-history.js';
import { IMPORT_OPERATIONS } from './grevy/import.js';
import { PROBLEMS_OPERATION } from './grevy/problems.js';
import { PERFORMANCE_OPERATIONS } from './grevy/performance.js';
import { IDENTITY_OVERVIEW_OPERATIONS } from './grevy/identity.js';
import { PASSWORD_OPERATIONS } from './grevy/password.js';
import { READY_ROLE_OPERATIONS } from './grevy/ready-roles.js';
import { INBOX_OPERATIONS } from './grevy/inbox.js';
import { PEOPLE_OPERATIONS } from './grevy/people.js';
import { INSTANCE_OPERATIONS } from './grevy/instances.js';
import { LIVE_OPERATIONS } from './grevy/live.js';
import { MESSAGE_OVERVIEW_OPERATION } from './grevy/messages.js';
import { RUNNING_VERSION_OPERATIONS } from './grevy/running-versions.js';
import { MIGRATION_OPERATIONS } from './grevy/migration.js';
import { MODIFICATION_OPERATIONS } from './grevy/modification.js';
import { BATCH_COUNT_OPERATIONS } from './grevy/batch-counts.js';
import { DOCUMENT_ADMINISTRATION_OPERATIONS } from './grevy/documents.js';
import { ERASURE_OPERATIONS } from './grevy/erasure.js';
import { RESTART_OPERATIONS } from './grevy/restart.js';
import { AUDIT_GROUP_OPERATIONS } from './grevy/audit-groups.js';
import { INCIDENT_JOB_AND_COMMAND_OPERATIONS } from './grevy/incidents-jobs-commands.js';
import { JOB_POLICY_CHANGE_OPERATIONS } from './grevy/job-policy-changes.js';
import { CORRECTION_OPERATIONS } from './grevy/correction.js';
import { ROW_SKIP_OPERATIONS } from './grevy/row-skip.js';
import { JOB_RECOVERY_OPERATIONS } from './grevy/job-recovery.js';
import { CASE_OPERATIONS } from './grevy/cases.js';
import { NEXT_STEP_OPERATION } from './grevy/next-step.js';
import { REQUEST_OPERATIONS } from './grevy/requests.js';
import { SCHEDULE_OPERATIONS } from './grevy/schedules.js';
import { TIMER_OPERATIONS } from './grevy/timers.js';
import { AUTHORIZATION_OPERATIONS } from './identity/authorizations.js';
import { CONTAINER_OPERATIONS } from './identity/containers.js';
import { MAPPING_RULE_OPERATIONS } from './identity/mapping-rules.js';
import { MEMBER_OPERATIONS } from './identity/members.js';
import { USER_OPERATIONS } from './identity/users.js';
import { INCIDENT_OPERATIONS } from './incidents.js';
import { JOB_STATISTICS_OPERATIONS } from './job-statistics.js';
import { JOB_OPERATIONS } from './jobs.js';
import { PROCESS_INSTANCE_BATCH_OPERATIONS } from './process-instance-batches.js';
import { MESSAGE_OPERATIONS } from './messages.js';
import { MESSAGE_SUBSCRIPTION_STATISTICS } from './message-subscription-statistics.js';
import { openApiOperation } from './open-api.js';
import { PROCESS_DEFINITION_OPERATIONS } from './process-definitions.js';
import { SUSPENSION_OPERATIONS } from './process-instance-suspension.js';
import { PROCESS_INSTANCE_OPERATIONS } from './process-instances.js';
import { RESOURCE_OPERATIONS } from './resources.js';
import { SECRET_OPERATIONS } from './secrets.js';
import { USER_TASK_OPERATIONS } from './user-tasks.js';
import { VARIABLE_OPERATIONS } from './variables.js';
import { WAIT_STATE_OPERATIONS } from './wait-states.js';

const SINGLE: readonly Operation[] = [
  ...CLUSTER_OPERATIONS,
  ...RESOURCE_OPERATIONS,
  ...PROCESS_DEFINITION_OPERATIONS,
  MESSAGE_SUBSCRIPTION_STATISTICS,
  ...PROCESS_INSTANCE_OPERATIONS,
  ...PROCESS_INSTANCE_BATCH_OPERATIONS,
  ...SUSPENSION_OPERATIONS,
  ...ELEMENT_INSTANCE_OPERATIONS,
  ...WAIT_STATE_OPERATIONS,
  ...VARIABLE_OPERATIONS,
  ...CLUSTER_VARIABLE_OPERATIONS,
  ...INCIDENT_OPERATIONS,
  ...JOB_OPERATIONS,
  ...JOB_STATISTICS_OPERATIONS,
  ...USER_TASK_OPERATIONS,
  ...GLOBAL_TASK_LISTENER_OPERATIONS,
  ...MESSAGE_OPERATIONS,
  ...CONDITIONAL_OPERATIONS,
  ...DECISION_OPERATIONS,
  ...BATCH_OPERATION_OPERATIONS,
  ...AUDIT_LOG_OPERATIONS,
  ...DOCUMENT_OPERATIONS,
  ...SECRET_OPERATIONS,
  ...EXPRESSION_OPERATIONS,
  ...CLOCK_OPERATIONS,
  ...USER_OPERATIONS,
  ...CONTAINER_OPERATIONS,
  ...MEMBER_OPERATIONS,
  ...MAPPING_RULE_OPERATIONS,
  ...AUTHORIZATION_OPERATIONS,
  ...IDENTITY_OVERVIEW_OPERATIONS,
  ...READY_ROLE_OPERATIONS,
  ...PASSWORD_OPERATIONS,
  ...LIVE_OPERATIONS,
  ...CLUSTER_STATUS_OPERATIONS,
  ...CONNECTOR_OPERATIONS,
  ...INBOX_OPERATIONS,
  ...PEOPLE_OPERATIONS,
  ...INSTANCE_OPERATIONS,
  ...MIGRATION_OPERATIONS,
  ...MODIFICATION_OPERATIONS,
  ...REQUEST_OPERATIONS,
  ...SCHEDULE_OPERATIONS,
  NEXT_STEP_OPERATION,
  ...CASE_OPERATIONS,
  ...TIMER_OPERATIONS,
  ...JOB_POLICY_CHANGE_OPERATIONS,
  ...CORRECTION_OPERATIONS,
  ...ROW_SKIP_OPERATIONS,
  ...JOB_RECOVERY_OPERATIONS,
  MESSAGE_OVERVIEW_OPERATION,
  ...DEFINITION_OPERATIONS,
  ...RUNNING_VERSION_OPERATIONS,
  PROBLEMS_OPERATION,
  ...PERFORMANCE_OPERATIONS,
  ...INCIDENT_JOB_AND_COMMAND_OPERATIONS,
  ...AUDIT_GROUP_OPERATIONS,
  ...BATCH_COUNT_OPERATIONS,
  ...ERASURE_OPERATIONS,
  ...RESTART_OPERATIONS,
  ...DOCUMENT_ADMINISTRATION_OPERATIONS,
  ...HISTORY_EXPORT_OPERATIONS,
  ...IMPORT_OPERATIONS,
  ...HISTORY_IMPORT_OPERATIONS,
];

const DESCRIBED = [...SINGLE, answersOperation(SINGLE)];

export const OPERATIONS: readonly Operation[] = [...DESCRIBED, openApiOperation(DESCRIBED)];
