/** The check for each read operation. An operation without a check must be listed in `unchecked-operations.ts`. */
import { auditEntry, auditLog } from './audit-log.js';
import { countOf } from './batch-selection.js';
import { listedInstances } from './cases.js';
import { BATCH_OPERATION_ITEMS, BATCH_OPERATIONS } from './entities/batch-operations.js';
import { CLUSTER_VARIABLES } from './entities/cluster-variables.js';
import { DECISION_DEFINITIONS, DECISION_INSTANCES, DECISION_REQUIREMENTS } from './entities/decisions.js';
import { ELEMENT_INSTANCES } from './entities/element-instances.js';
import { GLOBAL_TASK_LISTENERS } from './entities/global-task-listeners.js';
import { INCIDENTS } from './entities/incidents.js';
import { JOBS } from './entities/jobs.js';
import { CORRELATED_MESSAGE_SUBSCRIPTIONS, MESSAGE_SUBSCRIPTIONS } from './entities/message-subscriptions.js';
import { PROCESS_DEFINITIONS } from './entities/process-definitions.js';
import { PROCESS_INSTANCES } from './entities/process-instances.js';
import { RESOURCES } from './entities/resources.js';
import { USER_TASKS } from './entities/user-tasks.js';
import { VARIABLES } from './entities/variables.js';
import { erasurePreview, listedDocuments } from './erasure.js';
import { exportedEvents, exportedInstances, exportedUserTasks } from './history-exports.js';
import { IDENTITY_CHECKS } from './identity-searches.js';
import { inbox } from './inbox.js';
import type { Check } from './inspection.js';
import { instanceEvents } from './instance-events.js';
import * as histories from './instance-history.js';
import { nextStep } from './next-step.js';
import * as people from './people.js';
import * as requests from './requests.js';
import {
  callHierarchy,
  effectiveVariables,
  incidentsWithin,
  variableNames,
  visibleVariables,
} from './scoped-searches.js';
import { getOf, searchOf } from './search-check.js';
import { instanceStates, runningVersions } from './running-versions.js';
import { schedules, scheduleState, startTimers } from './start-timers.js';
import * as definitions from './statistics/definition-statistics.js';
import * as elements from './statistics/element-statistics.js';
import * as incidents from './statistics/incident-statistics.js';
import * as jobs from './statistics/job-statistics.js';
import * as performance from './statistics/performance.js';
import { usageMetrics } from './statistics/usage-metrics.js';
import { waitStates, waitStatesByElement } from './wait-states.js';
import { workload } from './workload.js';

export const CHECKS: Readonly<Record<string, Check>> = {
  'POST /process-definitions/search': searchOf(PROCESS_DEFINITIONS),
  'POST /process-instances/search': searchOf(PROCESS_INSTANCES, 8),
  'POST /grevy/process-instances/search': listedInstances,
  'POST /element-instances/search': searchOf(ELEMENT_INSTANCES),
  'POST /variables/search': searchOf(VARIABLES),
  'POST /incidents/search': searchOf(INCIDENTS),
  'POST /jobs/search': searchOf(JOBS),
  'POST /user-tasks/search': searchOf(USER_TASKS, 3),
  'POST /message-subscriptions/search': searchOf(MESSAGE_SUBSCRIPTIONS),
  'POST /correlated-message-subscriptions/search': searchOf(CORRELATED_MESSAGE_SUBSCRIPTIONS),
  'POST /decision-definitions/search': searchOf(DECISION_DEFINITIONS),
  'POST /decision-requirements/search': searchOf(DECISION_REQUIREMENTS),
  'POST /decision-instances/search': searchOf(DECISION_INSTANCES),
  'POST /batch-operations/search': searchOf(BATCH_OPERATIONS),
  'POST /batch-operation-items/search': searchOf(BATCH_OPERATION_ITEMS),
  'POST /cluster-variables/search': searchOf(CLUSTER_VARIABLES),
  'POST /resources/search': searchOf(RESOURCES),
  'POST /global-task-listeners/search': searchOf(GLOBAL_TASK_LISTENERS),
  'POST /element-instances/wait-states/search': waitStates,
  'POST /grevy/inbox/search': inbox,
  'GET /grevy/workload': workload,
  'POST /grevy/people/search': people.listedPeople,
  'POST /grevy/people/names/search': people.storedNames,
  'POST /grevy/people/recipients/search': people.recipients,
  'POST /audit-logs/search': auditLog,
  ...IDENTITY_CHECKS,

  'POST /grevy/history/export/instances': exportedInstances,
  'POST /grevy/history/export/user-tasks': exportedUserTasks,
  'POST /grevy/history/export/event-log': exportedEvents,

  'GET /grevy/startable-processes': requests.startableProcesses,
  'POST /grevy/requests/search': requests.ownRequests,
  'POST /grevy/process-instances/{processInstanceKey}/next-step': nextStep,

  'GET /process-definitions/{processDefinitionKey}': getOf(PROCESS_DEFINITIONS),
  'GET /process-instances/{processInstanceKey}': getOf(PROCESS_INSTANCES),
  'GET /element-instances/{elementInstanceKey}': getOf(ELEMENT_INSTANCES),
  'GET /variables/{variableKey}': getOf(VARIABLES),
  'GET /incidents/{incidentKey}': getOf(INCIDENTS),
  'GET /user-tasks/{userTaskKey}': getOf(USER_TASKS),
  'GET /decision-definitions/{decisionDefinitionKey}': getOf(DECISION_DEFINITIONS),
  'GET /decision-requirements/{decisionRequirementsKey}': getOf(DECISION_REQUIREMENTS),
  'GET /decision-instances/{decisionEvaluationInstanceKey}': getOf(DECISION_INSTANCES),
  'GET /batch-operations/{batchOperationKey}': getOf(BATCH_OPERATIONS),
  'GET /cluster-variables/global/{name}': getOf(CLUSTER_VARIABLES, { scope: 'GLOBAL' }),
  'GET /cluster-variables/tenants/{tenantId}/{name}': getOf(CLUSTER_VARIABLES, { scope: 'TENANT' }),
  'GET /global-task-listeners/{id}': getOf(GLOBAL_TASK_LISTENERS),
  'GET /audit-logs/{auditLogKey}': auditEntry,

  'GET /process-instances/{processInstanceKey}/call-hierarchy': callHierarchy,
  'POST /process-instances/{processInstanceKey}/incidents/search': incidentsWithin(PROCESS_INSTANCES),
  'POST /element-instances/{elementInstanceKey}/incidents/search': incidentsWithin(ELEMENT_INSTANCES),
  'POST /process-definitions/{processDefinitionKey}/variable-names/search': variableNames,
  'POST /user-tasks/{userTaskKey}/variables/search': visibleVariables,
  'POST /user-tasks/{userTaskKey}/effective-variables/search': effectiveVariables,
  'GET /grevy/process-instances/{processInstanceKey}/history': histories.wholeHistory,
  'GET /grevy/process-instances/{processInstanceKey}/events': instanceEvents,
  'GET /grevy/scopes/{scopeKey}/history': histories.historyOfScope,
  'GET /grevy/variables/{variableKey}/changes': histories.variableChanges,
  'GET /grevy/process-definitions/{processDefinitionKey}/start-timers': startTimers,
  'GET /grevy/schedules': schedules,
  'GET /grevy/schedules/state': scheduleState,
  'GET /grevy/running-versions': runningVersions,
  'POST /grevy/process-definitions/{processDefinitionKey}/instance-states': instanceStates,
  'GET /grevy/jobs/{jobKey}/failures': histories.jobFailures,

  'GET /process-instances/{processInstanceKey}/statistics/wait-states': waitStatesByElement,
  'GET /process-instances/{processInstanceKey}/statistics/element-instances': elements.elementsOfInstance,
  'POST /process-definitions/{processDefinitionKey}/statistics/element-instances':
    elements.elementsOfDefinition,
  'GET /process-instances/{processInstanceKey}/sequence-flows': elements.flowsOfInstance,
  'GET /grevy/process-definitions/{processDefinitionKey}/sequence-flows': elements.flowsOfDefinition,
  'POST /process-definitions/statistics/process-instances': definitions.instancesByProcess,
  'POST /process-definitions/statistics/process-instances-by-version': definitions.instancesByVersion,
  'POST /process-definitions/statistics/message-subscriptions': definitions.subscriptionsByVersion,
  'POST /incidents/statistics/process-instances-by-error': incidents.instancesByError,
  'POST /incidents/statistics/process-instances-by-definition': incidents.instancesOfErrorByDefinition,
  'GET /grevy/incidents/groups': incidents.incidentGroups,
  'GET /grevy/incidents/trend': incidents.incidentsByHour,
  'GET /jobs/statistics/global': jobs.allJobs,
  'POST /jobs/statistics/by-types': jobs.jobsByType,
  'POST /jobs/statistics/by-workers': jobs.jobsByWorker,
  'POST /jobs/statistics/time-series': jobs.jobsByMinute,
  'POST /jobs/statistics/errors': jobs.jobsByError,
  'GET /grevy/job-activity': jobs.activeJobsByWorker,
  'GET /grevy/job-policies': jobs.jobPolicies,
  'GET /grevy/job-types': jobs.openJobsByType,
  'GET /system/usage-metrics': usageMetrics,
  'GET /grevy/busiest-instances': performance.busiestInstances,
  'GET /grevy/process-definitions/finished-instances': performance.finishedInstances,
  'GET /grevy/process-definitions/{processDefinitionKey}/performance': performance.throughput,
  'GET /grevy/process-definitions/{processDefinitionKey}/paths': performance.paths,
  'GET /grevy/process-definitions/{processDefinitionKey}/slowest-instances': performance.slowestInstances,
  'GET /grevy/process-definitions/{processDefinitionKey}/element-durations': performance.endedElements,
  'GET /grevy/process-definitions/{processDefinitionKey}/heat-map': performance.heatMap,

  'POST /grevy/process-instances/cancellation/count': countOf('CANCEL_PROCESS_INSTANCE'),
  'POST /grevy/process-instances/suspension/count': countOf('SUSPEND_PROCESS_INSTANCE'),
  'POST /grevy/process-instances/resumption/count': countOf('RESUME_PROCESS_INSTANCE'),
  'POST /grevy/process-instances/incident-resolution/count': countOf('RESOLVE_INCIDENT'),
  'POST /grevy/process-instances/modification/count': countOf('MODIFY_PROCESS_INSTANCE'),
  'POST /grevy/process-instances/migration/count': countOf('MIGRATE_PROCESS_INSTANCE'),
  'POST /grevy/process-instances/deletion/count': countOf('DELETE_PROCESS_INSTANCE'),
  'POST /grevy/process-instances/erasure-dry-run': erasurePreview,
  'POST /grevy/documents/search': listedDocuments,
};
