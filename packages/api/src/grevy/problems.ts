/** The list of problems that need an operator. */
import { PROBLEM_KINDS } from '@grevy/protocol';
import { listOf, object } from '../schema/composites.js';
import { type Result, typedAs } from '../schema/result.js';
import { choice, date, flag, int64, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';

const kind = choice(...PROBLEM_KINDS);

const common = object({
  kind,
  tenantId: text,
  processDefinitionId: text,
  processDefinitionName: nullable(text),
  /** The number of affected incidents, jobs, tasks or instances. It is 1 for a schedule, a connector or the server. */
  count: int64,
  /**
   * When the oldest affected item was created or first failed. For a schedule, a connector or the server, it is the time of the
   * check.
   */
  sinceDate: date,
  /** The search text that lists the process instances which the problem affects. */
  search: text,
});

/** The fields that only some kinds of problems have. */
const details = object({
  /** The element that the problem concerns. If its jobs are at several elements, this is the element with the most jobs. */
  elementId: optional(text),
  elementName: optional(text),
  jobType: optional(text),
  /** The type of the incidents; for failing jobs, FAILED or TIMED_OUT. */
  errorType: optional(text),
  /**
   * The message of the newest incident, the most common error of the jobs, or a description of the fault of a task, a connector
   * or the server.
   */
  errorMessage: optional(text),
  /** The instance in which `errorMessage` occurred. */
  processInstanceKey: optional(key),
  /** The incident that has `errorMessage`. */
  incidentKey: optional(key),
  /** Whether all incidents of the problem have exactly the message `errorMessage`. */
  hasOneMessage: optional(flag),
  /** The ID of the incidents' cause. It is absent if it could reveal the value of a masked variable. */
  causeId: optional(text),
  /** The versions that have the incidents. */
  processDefinitionKeys: optional(listOf(key)),
  /** The number of process instances that have this problem's incidents. */
  instances: optional(int64),
  /** How many of the incidents are in suspended instances, where they cannot be resolved, and in how many instances. */
  suspendedIncidents: optional(int64),
  suspendedInstances: optional(int64),
  /** When the newest incident was created. */
  lastDate: optional(date),
  /** The number of failing jobs that wait for the end of a backoff. */
  backingOff: optional(int64),
  /** The permission that the workers lack on the process. */
  missingPermission: optional(text),
  /** Whether the backlog is caused by a paused job policy. */
  isPaused: optional(flag),
  /** The missed deadline, as it is written in the model. */
  deadline: optional(text),
  /** The cause of a backlog or of a problem of the server, such as STALLED or DISK_FULL. */
  reason: optional(text),
  /** For a backlog with the reason STALLED, the worker that has activated some of its jobs. */
  worker: optional(text),
  /** The assignee of the user tasks that the problem concerns. The next two fields list the candidates of these tasks. */
  assignee: optional(text),
  candidateUsers: optional(listOf(text)),
  candidateGroups: optional(listOf(text)),
});

/**
 * One entry in the list of problems. It concerns one process of one tenant, across all versions and partitions. For a problem of
 * the server itself, the process ID and the tenant ID are empty.
 */
export type ListedProblem = Result<typeof common> & Partial<Result<typeof details>>;

export const problemList = object({
  /** The largest problems of each kind. */
  items: listOf(typedAs<ListedProblem>(object({ ...common.fields, ...details.fields }))),
  /** For each kind of problem, the total number of problems, and the sum of their `count` fields. */
  totals: listOf(object({ kind, problems: int64, count: int64 })),
  /**
   * The kinds of problems that could not be fully checked. There are no problems only if both this list and `items` are empty.
   */
  unchecked: listOf(object({ kind, reason: text })),
});

export type ProblemList = Result<typeof problemList>;

export type ProblemKind = ListedProblem['kind'];
