/**
 * Finds open user tasks that are in no known person's inbox. Such a task is reported even though an operator could find it in the
 * list of all tasks.
 */
import type { ProblemCheck } from '../problem-check.js';
import { searchOf, summed } from '../summed-groups.js';
import { addresseesOf, TaskAudience } from '../task-audience.js';

/**
 * How long a new user may take to sign in for the first time, before tasks that wait for that user are reported as unreachable.
 */
const FIRST_SIGN_IN_MS = 24 * 3_600_000;

export const UNREACHABLE_TASKS: ProblemCheck = {
  async find({ ask, gateway, nowMs }) {
    // Without sign-in no task is unreachable, because everybody can choose any name and groups.
    if (gateway.settings.authentication.mode === 'none') return [];
    const open = await ask('addressed-tasks', { isPeriodic: true });
    if (open.length === 0) return [];
    const audience = await TaskAudience.of(gateway);
    if (!audience.hasPeople) return [];
    const unreachable = open.filter((tasks) => !audience.reaches(tasks));
    return summed(unreachable, (tasks) => [tasks.elementId, addresseesOf(tasks)])
      .filter(
        ({ largest, oldestMs }) =>
          nowMs - oldestMs >= FIRST_SIGN_IN_MS || !audience.mayReachNewcomer(largest),
      )
      .map(({ finding, largest: { elementId, elementName, userTaskKey } }) => ({
        ...finding,
        search: searchOf({ state: 'active', at: elementId }),
        elementId,
        elementName: elementName ?? undefined,
        userTaskKey,
      }));
  },
};
