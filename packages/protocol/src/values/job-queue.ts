/** JOB_QUEUE (spec 38 §3): the jobs of one tenant and type on one partition, while a policy pauses or limits any of them. */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_2, STORED_ONLY_SINCE_1_3, STORED_ONLY_SINCE_1_5 } from '../schema/since.js';

/** The fields of a worker's long poll that determine which jobs it can get. */
const queriedPoll = object((field) => ({
  type: field.identifier(),
  tenantIds: field.identifiers(),
  /** Whether the poll may get only jobs of the processes in `processIds`. */
  isRestricted: field.boolean(false),
  processIds: field.identifiers(),
  withLease: field.boolean(false),
  /**
   * Whether the poll declines jobs that are on their last attempt. The partition then does not ask the job policy for permits to
   * activate such jobs, but still counts them as available for the poll.
   */
  skipsLastAttempts: field.boolean(false),
}));
export type QueriedPoll = Infer<typeof queriedPoll>;

export const jobQueue = object((field) => ({
  tenantId: field.identifier(),
  jobType: field.identifier(),
  /** This field is unused, but stored records may have it. */
  maxPushes: field.int(0),
  /** Whether this is the first DISPATCH command that a newly elected leader has written for this job queue. */
  isFirstOfLeader: field.boolean(false),
  /**
   * A list of jobs, whose meaning depends on the intent:
   * - FILLED: the jobs that existed before the policy was set, and are now added to the queue
   * - QUERY: the jobs that the gateway asks about
   * - QUERIED: those of the queried jobs that are activated
   */
  jobKeys: field.keys(),
  /**
   * When a job queue is created, the existing activated jobs are added to it page by page. In FILLED, `lastDeadline` and
   * `lastJobKey` identify the last job of the page, and `isFilled` says whether it was the last page.
   */
  lastDeadline: field.long(-1),
  lastJobKey: field.key(NO_KEY),
  isFilled: field.boolean(false),
  /**
   * In QUERY, the long polls that wait at a gateway. The response QUERIED lists in `pollsToSend` the indexes of the polls that
   * may get jobs.
   */
  polls: field.listOf(queriedPoll, STORED_ONLY_SINCE_1_3),
  pollsToSend: field.ints(STORED_ONLY_SINCE_1_3),
  /**
   * In QUERY, a job for which a worker has sent a command, such as a completion. The gateway asks for the job's secrets, so that
   * it can mask them in what the worker has sent (ADR 225).
   */
  reportedJobKey: field.key(NO_KEY, STORED_ONLY_SINCE_1_5),
  /**
   * In QUERIED, this field and the next two describe the job `reportedJobKey`: whether it has ended, whether it was ever
   * activated, and its secrets. The secrets belong to `tenantId`, which is empty if the partition does not know the job.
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
