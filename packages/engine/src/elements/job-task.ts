/**
 * Tasks whose work a job worker does: service, send and user task, and script and business rule task with a task
 * definition (spec 10 §4.1). The element waits for JOB COMPLETE.
 */
import type { JobTask } from '@grevy/bpmn';
import { createJob, evaluateJob, type EvaluatedJob } from '../behaviours/jobs/job-creation.js';
import type { ElementProcessor } from './element.js';

export const jobTask: ElementProcessor<JobTask, EvaluatedJob> = {
  evaluate: (context) => evaluateJob(context, context.element.job),
  subscribes: 'onActivation',
  beforeActivated: createJob,
  afterActivated: () => 'wait',
};
