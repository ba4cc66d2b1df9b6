/** JOB_QUEUE (spec 38 §3): the jobs of one tenant and type on one partition, while a policy pauses or limits any of them. */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_2, STORED_ONLY_SINCE_1_3, STORED_ONLY_SINCE_1_5 } from '../schema/since.js';

/** The parts of a poll that decide which jobs it can get. */
const queriedPoll = object((field) => ({
  type: field.identifier(),
  tenantIds: field.identifiers(),
  /** Whether the poll gets only the jobs of `processIds`. */
  isRestricted: field.boolean(false),
  processIds: field.identifiers(),
  withLease: field.boolean(false),
  /** Keeps permits from going to last attempts. The result of the query includes such jobs all the same. */
  skipsLastAttempts: field.boolean(false),
}));
export type QueriedPoll = Infer<typeof queriedPoll>;

export const jobQueue = object((field) => ({
  tenantId: field.identifier(),
  jobType: field.identifier(),
  /** Only release 1.1 has used it. */
  maxPushes: field.int(0),
  /** In DISPATCH: the first one of a new leader. */
  isFirstOfLeader: field.boolean(false),
  /** In FILLED: jobs from before the policy that join the queue. In QUERY: any jobs, of which QUERIED has the activated ones. */
  jobKeys: field.keys(),
  /** In FILLED: the last activated job that was examined, and whether all jobs have been. */
  lastDeadline: field.long(-1),
  lastJobKey: field.key(NO_KEY),
  isFilled: field.boolean(false),
  /** In QUERY: the polls of a gateway. In QUERIED: the indexes of those for which an activation is worth sending. */
  polls: field.listOf(queriedPoll, STORED_ONLY_SINCE_1_3),
  pollsToSend: field.ints(STORED_ONLY_SINCE_1_3),
  /** In QUERY: a job on which a worker reports to a gateway that does not know the job's secrets (ADR 225). */
  reportedJobKey: field.key(NO_KEY, STORED_ONLY_SINCE_1_5),
  /**
   * In QUERIED: whether that job is gone, whether a worker has ever had it, and its secrets, which are those of `tenantId`.
   * The tenant stays empty if the partition does not know the job.
   */
  hasJobEnded: field.boolean(false, STORED_ONLY_SINCE_1_5),
  wasJobActivated: field.boolean(false, STORED_ONLY_SINCE_1_5),
  secretNames: field.identifiers(STORED_ONLY_SINCE_1_5),
}));
export type JobQueueValue = Infer<typeof jobQueue>;

export const jobQueueIntents = {
  DISPATCH: command(0),
  FILLED: event(1),
  CLOSED: event(2),
  QUERY: command(3, STORED_ONLY_SINCE_1_2),
  QUERIED: event(4, STORED_ONLY_SINCE_1_2),
} as const;
