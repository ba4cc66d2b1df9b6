/** Checks the workload: the counts of open tasks by candidate group and assignee, and by process and task name. */
import { USER_TASKS } from './entities/user-tasks.js';
import { itemsOf } from './entity.js';
import { isInInbox, taskNameOf } from './inbox.js';
import { type Check, expectCounts, type Query, read, violation } from './inspection.js';
import { dateOf, groupsOf, type Item, itemIn, itemsIn, listIn, textIn } from './item.js';

export const workload: Check = async (operation, inspection) => {
  const tasks = itemsOf(USER_TASKS, inspection.history);
  const shown = itemIn(await read({ operation }, inspection));
  expectWorkload({ operation }, shown, tasks, inspection.product.nowMs);
};

/**
 * Compares a workload response with the expected counts. `readable` has all tasks that the caller may read, including ended ones.
 */
export function expectWorkload(query: Query, shown: Item, readable: readonly Item[], nowMs: number): void {
  const open = readable.filter(isInInbox);
  const figuresOf = (tasks: readonly Item[]) => ({
    open: tasks.length,
    overdue: tasks.filter(({ dueDate }) => dueDate !== null && textIn(dueDate) < (dateOf(nowMs) ?? ''))
      .length,
    unassigned: tasks.filter(({ assignee }) => assignee === null).length,
    oldestCreationDate: tasks.map(({ creationDate }) => textIn(creationDate)).sort()[0] ?? null,
  });
  const counts = ['open', 'overdue', 'oldestCreationDate'];
  const groupsOfTask = ({ candidateGroups }: Item) =>
    listIn(candidateGroups).length === 0 ? [null] : listIn(candidateGroups);
  const tasksOf = (group: Item[string] | undefined) =>
    open.filter((task) => groupsOfTask(task).some((each) => each === group));
  const expectedGroups = [...new Set(open.flatMap(groupsOfTask))].map((candidateGroup) => ({
    candidateGroup,
    ...figuresOf(tasksOf(candidateGroup)),
  }));
  expectCounts(
    query,
    itemsIn(shown['groups']),
    expectedGroups,
    ['candidateGroup'],
    [...counts, 'unassigned'],
  );

  for (const group of itemsIn(shown['groups'])) {
    const tasks = tasksOf(group['candidateGroup']);
    const oldest = tasks.find(({ userTaskKey }) => userTaskKey === group['oldestUserTaskKey']);
    if (oldest?.['creationDate'] !== group['oldestCreationDate'])
      throw violation(query, 'names a task that is not the oldest of its group', group);
    const byAssignee = groupsOf(
      tasks.filter(({ assignee }) => assignee !== null),
      ({ assignee }) => assignee,
    ).map((own) => ({ assignee: textIn(own[0]['assignee']), ...figuresOf(own) }));
    expectCounts(query, itemsIn(group['assignees']), byAssignee, ['assignee'], counts);
  }

  const byName = groupsOf(open, (task) => `${textIn(task['processDefinitionId'])} ${taskNameOf(task)}`).map(
    (same) => ({ ...same[0], taskName: taskNameOf(same[0]), open: same.length }),
  );
  expectCounts(query, itemsIn(shown['tasks']), byName, ['processDefinitionId', 'taskName'], ['open']);
}
