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
  /** Of incidents, jobs, tasks or instances; 1 for a schedule, a connector or the server. */
  count: int64,
  /** When the oldest of them was created, or failed first. For a schedule, a connector or the server, the time of the check. */
  sinceDate: date,
  /** The search that lists the affected instances of the process. */
  search: text,
});

/** These are present where the kind has them. */
const details = object({
  /** If the jobs are at several elements, the element with the most jobs. */
  elementId: optional(text),
  elementName: optional(text),
  jobType: optional(text),
  /** The type of the incidents; for failing jobs, FAILED or TIMED_OUT. */
  errorType: optional(text),
  /** Of the newest incident, the commonest error of the jobs, or what is wrong with a task, a connector or the server. */
  errorMessage: optional(text),
  /** The instance that has this message. */
  processInstanceKey: optional(key),
  /** Whether all incidents have this very message. */
  hasOneMessage: optional(flag),
  /** Absent if it could give away the value of a masked variable. */
  causeId: optional(text),
  /** The versions that have the incidents. */
  processDefinitionKeys: optional(listOf(key)),
  /** The number of instances with the incidents. */
  instances: optional(int64),
  /** When the newest incident was created. */
  lastDate: optional(date),
  /** The number of failing jobs that wait for the end of a backoff. */
  backingOff: optional(int64),
  /** The permission that the workers lack on the process. */
  missingPermission: optional(text),
  /** Whether a pause holds the backlog. */
  isPaused: optional(flag),
  /** As the model has it. */
  deadline: optional(text),
  /** The cause of a backlog or of a problem of the server, such as STALLED or DISK_FULL. */
  reason: optional(text),
  /** The worker that holds jobs of a stalled backlog. */
  worker: optional(text),
  /** Whom the unreachable tasks name. */
  assignee: optional(text),
  candidateUsers: optional(listOf(text)),
  candidateGroups: optional(listOf(text)),
});

/** A problem concerns one process of one tenant, with all its versions on all partitions. For the server, both IDs are empty. */
export type ListedProblem = Result<typeof common> & Partial<Result<typeof details>>;

export const problemList = object({
  /** The largest problems of each kind. */
  items: listOf(typedAs<ListedProblem>(object({ ...common.fields, ...details.fields }))),
  /** For each kind, the number of all its problems and the sum of their counts. */
  totals: listOf(object({ kind, problems: int64, count: int64 })),
  /** The kinds that may have further problems. All is well only if both this list and `items` are empty. */
  unchecked: listOf(object({ kind, reason: text })),
});

export type ProblemList = Result<typeof problemList>;

export type ProblemKind = ListedProblem['kind'];
