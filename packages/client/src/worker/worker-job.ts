/** A job as the handler of a worker gets it. */
import type { ActivatedJob, UserTaskProperties } from '@grevy/protocol/gateway-messages/client';
import { actorsOfHeaders, type TaskActors } from '@grevy/protocol/task-actors';

export interface WorkerJob extends ActivatedJob {
  /** The properties of the user task. Only the job of a task listener has this field. */
  readonly userTask?: UserTaskProperties & TaskActors;
}

/**
 * Converts an activated job for a handler. The users who acted on a task are read from headers, because the gateway's contract
 * has no fields for them.
 */
export function workerJob(job: ActivatedJob): WorkerJob {
  const { userTask } = job;
  return userTask ? { ...job, userTask: { ...userTask, ...actorsOfHeaders(job.customHeaders) } } : job;
}
