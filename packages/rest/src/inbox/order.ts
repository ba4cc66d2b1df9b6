/** Defines the sort orders of a user's task inbox, and reads one page of tasks in such an order. */
import type { Filter, InboxRequest, InboxSort, InboxView, UserTask } from '@grevy/api';
import type { SortField } from '@grevy/read-model';
import type { Search } from './cases.js';
import { isInTime, isOverdue } from './views.js';
import { allOf } from '../conditions.js';

const BY_PRIORITY: readonly SortField[] = [
  { field: 'priority', order: 'DESC' },
  { field: 'dueDate', order: 'ASC' },
  { field: 'creationDate', order: 'ASC' },
];

const ORDERS: Readonly<Record<Exclude<InboxSort, 'urgency'>, readonly SortField[]>> = {
  priority: BY_PRIORITY,
  dueDate: [
    { field: 'dueDate', order: 'ASC' },
    { field: 'creationDate', order: 'ASC' },
  ],
  newest: [{ field: 'creationDate', order: 'DESC' }],
  oldest: [{ field: 'creationDate', order: 'ASC' }],
};

const OWN_ORDERS: Readonly<Partial<Record<InboxView, readonly SortField[]>>> = {
  later: [{ field: 'followUpDate', order: 'ASC' }],
  done: [{ field: 'completionDate', order: 'DESC' }],
};

/**
 * Returns a sort order for which the tasks of this inbox view have an index. Without such an order, a search would read through
 * the oldest ended tasks first.
 */
export function indexedOrderOf(view: InboxView): readonly SortField[] {
  return OWN_ORDERS[view] ?? BY_PRIORITY;
}

export async function tasksInOrder(
  { view, sort, from, limit }: Pick<InboxRequest, 'view' | 'sort' | 'from' | 'limit'>,
  filter: Filter,
  now: string,
  search: Search,
): Promise<readonly UserTask[]> {
  const order = sort === undefined ? OWN_ORDERS[view] : sort === 'urgency' ? undefined : ORDERS[sort];
  if (order !== undefined) return (await search('user-tasks', filter, limit, order, 0, from)).items;

  // When sorting by urgency, overdue tasks come first. If this page starts after the last overdue task, the number of overdue
  // tasks is needed to compute the offset into the remaining tasks.
  const overdue = await search('user-tasks', allOf(filter, isOverdue(now)), limit, BY_PRIORITY, from, from);
  if (overdue.items.length === limit) return overdue.items;
  const skipped = overdue.items.length > 0 ? 0 : Math.max(0, from - overdue.totalItems);
  const missing = limit - overdue.items.length;
  const { items } = await search(
    'user-tasks',
    allOf(filter, isInTime(now)),
    missing,
    BY_PRIORITY,
    0,
    skipped,
  );
  // Remove duplicates, because a due date may have changed between the two searches.
  return [...new Map([...overdue.items, ...items].map((task) => [task.userTaskKey, task])).values()];
}
