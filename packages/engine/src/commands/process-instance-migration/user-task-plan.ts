/** Plans and applies the migration of an element instance's user task (spec 31 §9). */
import type { NativeUserTask } from '@grevy/bpmn';
import type { UserTaskAttributes, UserTaskValue } from '@grevy/protocol';
import { cancelJobOf } from '../../behaviours/jobs/jobs.js';
import { userTaskValue } from '../../behaviours/user-tasks/user-task-lifecycle.js';
import {
  evaluateAssigneeAndPriority,
  formKeyHeaderOf,
} from '../../behaviours/user-tasks/user-task-properties.js';
import type { ElementContext } from '../../elements/element.js';
import { isFailure } from '../../failure.js';
import { isFinished } from '../../state/job.js';
import { jobBasedUserTask } from '../user-task/requested-changes.js';
import { formInTarget } from './form-plan.js';
import { isViolation, type MappedInstance, type Migration, type Violation } from './migration.js';

export interface UserTaskPlan {
  /** The user task with the values that it will have after the migration. Its key is still the one from before the migration. */
  readonly task: UserTaskValue;
  /** Whether the migration replaces the job of a job-based user task with a native user task. */
  readonly replacesJob: boolean;
  /** An update of the task's attributes that is started right after the migration. */
  readonly update?: {
    readonly attributes: UserTaskAttributes;
    readonly changedAttributes: readonly string[];
  };
}

/**
 * Plans the migration of an element's user task.
 * @param context the element instance as it will be after the migration
 * @returns undefined if the element has no task, or keeps its job
 */
export function planUserTask(
  migration: Migration,
  { instance, source, target }: MappedInstance,
  context: ElementContext,
): UserTaskPlan | Violation | undefined {
  if (target.elementType !== 'USER_TASK') return undefined;
  const { processing } = context;
  const native = processing.state.userTasks.ofElement(instance.key);
  if (native === undefined) {
    const task = jobBasedUserTask(processing, instance.jobKey);
    if (task === undefined || target.implementation !== 'native') return undefined;
    return isFinished(processing.state.jobs.get(instance.jobKey))
      ? `the job-based user task with id '${source.id}' has a result that waits for the resumption, and would be lost in a native one. Resume the instance first.`
      : replaceJob(migration, context, target, task);
  }
  if (target.implementation !== 'native') {
    return (
      `active native user task with id '${source.id}' is mapped to a job-based one with id '${target.id}'. ` +
      `A native user task must be mapped to a native user task.`
    );
  }
  if (!migration.replacedFormIds.has(target.id)) return { task: native.value, replacesJob: false };
  const form = formInTarget(migration, context, native.value, target.task.form);
  if (isViolation(form)) return form;
  if (native.state === 'COMPLETING' && formKeyHeaderOf(form) !== formKeyHeaderOf(native.value))
    return `the user task with id '${source.id}' has been submitted with its old form, and waits for a task listener.`;
  return { task: { ...native.value, ...form }, replacesJob: false };
}

/** Migrates a user task. No listener runs, because it remains the same task for its users. */
export function migrateUserTask(context: ElementContext, { task, replacesJob }: UserTaskPlan): void {
  const { processing } = context;
  if (!replacesJob) {
    const { userTaskKey, creationTimestamp } = task;
    // A change of the task may still be waiting for a listener. Only version 2 of the MIGRATED event preserves such a change.
    // Version 1 stores a task that has no pending change.
    const version = processing.state.userTasks.native.getOrThrow(userTaskKey).state === 'CREATED' ? 1 : 2;
    processing.event(
      'USER_TASK',
      'MIGRATED',
      userTaskKey,
      userTaskValue(context, userTaskKey, task, creationTimestamp),
      version,
    );
    return;
  }
  cancelJobOf(context);
  const key = processing.newKey();
  const created = userTaskValue(context, key, task, processing.now);
  processing.event('USER_TASK', 'CREATING', key, created);
  processing.event('USER_TASK', 'CREATED', key, { ...created, assignee: '' });
  if (created.assignee === '') return;
  const assigned = { ...created, changedAttributes: ['assignee'] };
  processing.event('USER_TASK', 'ASSIGNING', key, assigned);
  processing.event('USER_TASK', 'ASSIGNED', key, assigned);
}

/** Plans a native task that replaces a job-based task. Its assignee and priority come from the target. */
function replaceJob(
  migration: Migration,
  context: ElementContext,
  target: NativeUserTask,
  task: UserTaskValue,
): UserTaskPlan | Violation {
  const assignment = evaluateAssigneeAndPriority(context, target.task);
  if (isFailure(assignment))
    return `the user task with id '${target.id}' cannot be created: ${assignment.message}`;
  const form = formInTarget(migration, context, task, target.task.form);
  if (isViolation(form)) return form;
  return { task: { ...task, ...assignment, ...form }, replacesJob: true };
}
