/** Decides which attributes the open user task of a canceled element keeps (spec 30 §7.6). */
import { type RestoredElement, USER_TASK_ATTRIBUTES } from '@grevy/protocol';
import { isOpen, listenersOf } from './element-phase.js';
import type { Step } from './step.js';

export function restoredTaskOf(step: Step): Partial<Pick<RestoredElement, 'tasks' | 'keptAttributes'>> {
  const {
    canceled,
    element: { id },
    findings,
  } = step;
  if (canceled.userTask === null || canceled.userTask.isCompleted) return {};
  const { attributes: task } = canceled.userTask;
  if (task.assignee !== '' || !awaitsFirstAssignment(step))
    return { tasks: [task], keptAttributes: USER_TASK_ATTRIBUTES };
  // The history does not have the assignee that a new task is about to get. The model has it, unless a restart has replaced it.
  if (canceled.isRestored)
    findings.refuse(
      'IN_TRANSITION',
      id,
      `An earlier restart was still creating the task '${id}', so its assignee is unknown.`,
    );
  return { tasks: [task], keptAttributes: USER_TASK_ATTRIBUTES.filter((name) => name !== 'assignee') };
}

/** Whether the task still waited for the listeners of its creation or of its first assignment. */
function awaitsFirstAssignment({ canceled: { jobs, incident }, element }: Step): boolean {
  if (!('task' in element)) return false;
  const assigning = listenersOf(jobs, 'ASSIGNING');
  // A task whose model has no listener may have a global one.
  const isFirst = (assigning?.completed ?? 0) < Math.max(1, element.task.listeners.assigning.length);
  return (
    isOpen(listenersOf(jobs, 'CREATING')) || (isFirst && (isOpen(assigning) || incident?.isOfJob === false))
  );
}
