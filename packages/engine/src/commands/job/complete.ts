/** JOB COMPLETE: a worker has done the job (spec 13 §3.1). */
import { USER_TASK_JOB_TYPE } from '@grevy/bpmn';
import { VALUE_TYPES, type JobValue, type UserTaskValue } from '@grevy/protocol';
import { completerOf, writeActor } from '../../behaviours/user-tasks/actors.js';
import {
  assignBusinessIdOfCompletion,
  assignmentRejection,
} from '../../behaviours/instances/business-ids.js';
import { resolveJobIncident } from '../../behaviours/incidents/incidents.js';
import { storeResult } from '../../behaviours/events/event-triggers.js';
import { completeListener } from '../../behaviours/jobs/execution-listeners.js';
import { checkLease } from '../../behaviours/jobs/job-leases.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf, requestCompletion } from '../../elements/transitions.js';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import { guarded, toUpdateInstance } from '../../permissions/guarded.js';
import { completionRejection } from '../../permissions/task-list-commands.js';
import { toChangeUserTask } from '../../permissions/user-task-permissions.js';
import { isActive } from '../../state/element-instance.js';
import { completeNativeUserTask, findUserTask, jobBasedUserTask } from '../user-task/requested-changes.js';
import { completeAdHocJob } from './complete-ad-hoc-job.js';
import { completeTaskListenerJob } from './complete-task-listener-job.js';
import { checkState, findJob, noSuchJob, REPORTABLE_STATES, type KeyedJob } from './job-precondition.js';
import { applyOrKeep } from './keep-result.js';

/**
 * The target of JOB COMPLETE. It may be a native user task, so that programs that complete tasks as jobs work with native tasks
 * too.
 */
type Completed = KeyedJob | UserTaskValue;

const FAILED_STATES: readonly KeyedJob['state'][] = ['FAILED', 'ERROR_THROWN'];
/** The other kinds of jobs need their worker's decision. */
const SKIPPABLE_KINDS: readonly JobValue['jobKind'][] = ['BPMN_ELEMENT', 'EXECUTION_LISTENER'];

const NO_ID_WITH_USER_TASK =
  'Expected to assign a business id with the completion of a job, but the key is that of a user task. Assign the id to the process instance instead';

export const completeJob = guarded<'JOB', Completed>({
  find(processing, { key, value }) {
    const { jobs, userTasks } = processing.state;
    if (userTasks.native.has(key)) {
      const task = findUserTask(processing, key, 'complete');
      return task instanceof Rejection ? noSuchJob(key, 'complete') : task;
    }
    // A command that has a job type may complete only a job of that type. The completion of a job-based user task sets the type,
    // so that it cannot complete any other job.
    if (value.type !== '' && jobs.get(key)?.value.type !== value.type) return noSuchJob(key, 'complete');
    return findJob(processing, key, 'complete', 'update retries for');
  },
  needs: (subject, _command, granted) =>
    isUserTask(subject) ? toChangeUserTask('COMPLETE', subject, granted) : toUpdateInstance(subject),
  // A caller with only a task list role needs this extra check to complete a user task. Ordinary jobs need no such check, because
  // those roles cannot complete them at all.
  checkForTaskList: (processing, subject, { value }, granted) =>
    isUserTask(subject) ? completionRejection(processing, subject, value, granted) : undefined,
  process(processing, subject, { value }) {
    if (isUserTask(subject) && value.businessId !== '')
      processing.rejectAndRespond('INVALID_ARGUMENT', NO_ID_WITH_USER_TASK);
    else if (isUserTask(subject)) completeNativeUserTask(processing, subject, value.variables, '');
    else applyOrKeep(processing, subject, value, 'COMPLETION_KEPT', applyCompletion);
  },
});

export function applyCompletion(processing: Processing, job: KeyedJob, value: JobValue): void {
  // A command with a job type completes a job-based user task. Its sender has not activated the job, so no lease is checked.
  if (value.type !== '' || checkLease(processing, job, 'complete', value))
    completeCheckedJob(processing, job, value);
}

function isUserTask(subject: Completed): subject is UserTaskValue {
  return 'userTaskKey' in subject;
}

/** Completes a job that the sender is permitted to complete. */
export function completeCheckedJob(
  processing: Processing,
  job: KeyedJob,
  { variables, result, businessId, ignoresLease }: JobValue,
): void {
  // An operator who acts in place of the worker may also complete a failed job. Retrying it first would hand it to a worker.
  const skipsFailure =
    ignoresLease && FAILED_STATES.includes(job.state) && SKIPPABLE_KINDS.includes(job.value.jobKind);
  if (!skipsFailure && !checkState(processing, job, 'complete', REPORTABLE_STATES)) return;
  if (businessId !== '') {
    const rejection = assignmentRejection(
      processing,
      processing.state.instanceOf(job.value.processInstanceKey),
      businessId,
    );
    if (rejection !== undefined) return processing.rejectWith(rejection);
  }
  const { key } = job;
  if (job.value.jobKind === 'AD_HOC_SUB_PROCESS')
    return completeAdHocJob(processing, key, { ...job.value, variables, result, businessId });
  if (job.value.jobKind === 'TASK_LISTENER')
    return completeTaskListenerJob(processing, key, { ...job.value, variables, result, businessId });
  if (skipsFailure) resolveJobIncident(processing, key);
  // Resolving an unhandled error gives the job its element's ID back.
  const { value } = skipsFailure ? processing.state.jobs.getOrThrow(key) : job;
  const task = job.value.type === USER_TASK_JOB_TYPE ? jobBasedUserTask(processing, key) : undefined;
  const completed = VALUE_TYPES.JOB.value.with(value, { variables, businessId });
  assignBusinessIdOfCompletion(processing, completed);
  processing.event('JOB', 'COMPLETED', key, completed);
  processing.respond('JOB', 'COMPLETED', key, completed);

  const { state } = processing;
  const instance = state.elementInstances.get(job.value.elementInstanceKey);
  if (instance === undefined) return;
  const context = contextOf(processing, ELEMENTS, instance.key, instance.value);
  if (completed.jobKind === 'EXECUTION_LISTENER') return completeListener(context, completed);
  if (task !== undefined) writeActor(context, 'COMPLETED', completerOf(context, task.assignee));
  const scope = state.elementInstances.get(instance.value.flowScopeKey);
  if (scope === undefined || !isActive(scope)) return;
  storeResult(context, variables);
  requestCompletion(context);
}
