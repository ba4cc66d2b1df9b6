/** A job as the handler of a worker gets it. */
import type { ActivatedJob, UserTaskProperties } from '@grevy/protocol/gateway-messages/client';
import { actorsOfHeaders, type TaskActors } from '@grevy/protocol/task-actors';

export interface WorkerJob extends ActivatedJob {
  /** Only the job of a task listener has it. */
  readonly userTask?: UserTaskProperties & TaskActors;
}

/** The gateway's contract has no fields for the actors, so they travel in headers. */
export function workerJob(job: ActivatedJob): WorkerJob {
  const { userTask } = job;
  return userTask ? { ...job, userTask: { ...userTask, ...actorsOfHeaders(job.customHeaders) } } : job;
}
