/** The schemas of the published API for jobs and their statistics. */
import { jobResource } from '../resources/jobs.js';
import { textComparisons } from '../schema/comparisons.js';
import { listOf, namedObject, object } from '../schema/composites.js';
import { targets } from '../schema/filter.js';
import { choice, content, date, document, flag, int64, integer, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';
import { AD_HOC_RESULT } from './ad-hoc-sub-processes.js';
import { JOB_KINDS, JOB_LISTENER_EVENT_TYPES, TENANT_FILTERS } from './enumerations.js';
import { TASK_LISTENER_RESULT, userTaskProperties } from './user-tasks.js';

/** The lease token of a job. `leaseToken` is the name that a pre-release of Camunda 8.10 used. */
const LEASE_TOKEN = { jobLeaseToken: optional(text), leaseToken: optional(text) };

/**
 * The lease fields of a request that reports a job's outcome. `ignoreLease` is a Grevy extension, which lets an operator report
 * the outcome without the lease token.
 */
const LEASE_OF_REPORT = { ...LEASE_TOKEN, ignoreLease: optional(flag) };

export const activatedJobResult = namedObject('ActivatedJobResult', {
  type: text,
  processDefinitionId: text,
  processDefinitionVersion: integer,
  elementId: text,
  customHeaders: document,
  worker: text,
  retries: integer,
  deadline: int64,
  variables: document,
  tenantId: text,
  jobKey: key,
  processInstanceKey: key,
  processDefinitionKey: key,
  elementInstanceKey: key,
  kind: choice(...JOB_KINDS),
  listenerEventType: choice(...JOB_LISTENER_EVENT_TYPES),
  userTask: nullable(userTaskProperties),
  tags: listOf(text),
  rootProcessInstanceKey: nullable(key),
  businessId: nullable(text),
  priority: integer,
  physicalTenantId: text,
  jobLeaseToken: nullable(text),
});

export const statusMetric = namedObject('StatusMetric', {
  count: int64,
  lastUpdatedAt: nullable(date),
});

const JOB_COUNTS = { created: statusMetric, completed: statusMetric, failed: statusMetric };

export const globalJobStatisticsQueryResult = namedObject('GlobalJobStatisticsQueryResult', {
  ...JOB_COUNTS,
  isIncomplete: flag,
});

export const jobActivationRequest = namedObject('JobActivationRequest', {
  type: text,
  worker: optional(text),
  timeout: int64,
  maxJobsToActivate: integer,
  fetchVariable: optional(listOf(text)),
  requestTimeout: optional(int64),
  tenantIds: optional(listOf(text)),
  tenantFilter: optional(choice(...TENANT_FILTERS), 'PROVIDED'),
  withLease: optional(flag),
});

export const jobActivationResult = namedObject('JobActivationResult', {
  jobs: listOf(activatedJobResult),
});

export const jobChangeset = namedObject('JobChangeset', {
  retries: optional(integer),
  timeout: optional(int64),
  priority: optional(integer),
});

export const jobBatchUpdateRequest = namedObject('JobBatchUpdateRequest', {
  filter: targets(jobResource.filter),
  changeset: jobChangeset,
  operationReference: optional(int64),
});

export const jobCompletionRequest = namedObject('JobCompletionRequest', {
  ...LEASE_OF_REPORT,
  variables: optional(document),
  result: optional(
    namedObject('JobResult', { type: optional(text), ...TASK_LISTENER_RESULT, ...AD_HOC_RESULT }),
  ),
  businessId: optional(text),
});

export const jobErrorRequest = namedObject('JobErrorRequest', {
  ...LEASE_OF_REPORT,
  errorCode: text,
  errorMessage: optional(content),
  variables: optional(document),
});

export const jobErrorStatisticsFilter = namedObject(
  'JobErrorStatisticsFilter',
  {
    from: date,
    to: date,
    jobType: text,
    errorCode: optional(textComparisons),
    errorMessage: optional(textComparisons),
  },
  'refused',
);

export const jobErrorStatisticsItem = namedObject('JobErrorStatisticsItem', {
  errorCode: text,
  errorMessage: text,
  workers: integer,
});

export const jobFailRequest = namedObject('JobFailRequest', {
  ...LEASE_OF_REPORT,
  retries: optional(integer, 0),
  errorMessage: optional(content),
  retryBackOff: optional(int64, 0n),
  variables: optional(document),
});

export const jobMetricsConfigurationResponse = namedObject('JobMetricsConfigurationResponse', {
  enabled: flag,
  exportInterval: text,
  maxWorkerNameLength: integer,
  maxJobTypeLength: integer,
  maxTenantIdLength: integer,
  maxUniqueKeys: integer,
});

export const jobTimeSeriesStatisticsFilter = namedObject(
  'JobTimeSeriesStatisticsFilter',
  {
    from: date,
    to: date,
    jobType: text,
    resolution: optional(text),
  },
  'refused',
);

export const jobTimeSeriesStatisticsItem = namedObject('JobTimeSeriesStatisticsItem', {
  time: date,
  ...JOB_COUNTS,
});

export const jobTypeStatisticsFilter = namedObject(
  'JobTypeStatisticsFilter',
  {
    from: date,
    to: date,
    jobType: optional(textComparisons),
  },
  'refused',
);

export const jobTypeStatisticsItem = namedObject('JobTypeStatisticsItem', {
  jobType: text,
  ...JOB_COUNTS,
  workers: integer,
});

export const jobUpdateRequest = namedObject('JobUpdateRequest', {
  ...LEASE_TOKEN,
  changeset: jobChangeset,
  operationReference: optional(int64),
  /** A Grevy extension: the priority as the caller has read it. The request is rejected if it has changed since. */
  expected: optional(object({ priority: integer }, 'refused')),
});

export const jobWorkerStatisticsFilter = namedObject(
  'JobWorkerStatisticsFilter',
  {
    from: date,
    to: date,
    jobType: text,
  },
  'refused',
);

export const jobWorkerStatisticsItem = namedObject('JobWorkerStatisticsItem', {
  worker: text,
  ...JOB_COUNTS,
});
