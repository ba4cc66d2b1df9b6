/** Tells which user tasks cannot be changed because their process instance is suspended. */
import type { UserTask } from '@grevy/api';
import { allOf, is, isIn } from '../conditions.js';
import type { Search } from './cases.js';

/**
 * Returns a function that tells for each of the tasks whether its instance is suspended.
 * @param search a search with all permissions, because people who work on tasks usually may not read the instances
 */
export async function suspendedAmong(
  tasks: readonly UserTask[],
  search: Search,
): Promise<(task: UserTask) => boolean> {
  if (tasks.length === 0) return () => false;
  const keys = tasks.map(({ processInstanceKey }) => processInstanceKey);
  const filter = allOf(is('state', 'SUSPENDED'), isIn('processInstanceKey', keys));
  const found = await search('process-instances', filter, keys.length);
  const suspended = new Set(found.items.map(({ processInstanceKey }) => processInstanceKey));
  return ({ processInstanceKey }) => suspended.has(processInstanceKey);
}
