/**
 * Finds the case name of a user task. That is the display name of its process instance, which distinguishes the task from others
 * with the same name.
 */
import type { Filter, UserTask, RowOf } from '@grevy/api';
import { keyInText } from '@grevy/api/search';
import type { Cases, CasesQuery, EntityKind, Page, SortField } from '@grevy/read-model';
import { MAX_FOUND_TASKS } from '../limits.js';
import { anyOf, is, isIn } from '../conditions.js';

/** Searches the read model with the caller's access. It stops counting the matches at `maxTotal`. */
export type Search = <Kind extends EntityKind>(
  kind: Kind,
  filter: Filter,
  limit: number,
  sort?: readonly SortField[],
  maxTotal?: number,
  from?: number,
) => Promise<Page<RowOf<Kind>>>;

/** Runs the read model's query `cases` with the caller's access. */
export type SearchCases = (query: CasesQuery) => Promise<Cases>;

export interface TaskWithCase {
  readonly task: UserTask;
  readonly caseName: string | null;
}

export async function withCases(
  tasks: readonly UserTask[],
  searchCases: SearchCases,
): Promise<readonly TaskWithCase[]> {
  if (tasks.length === 0) return [];
  const keys = tasks.map(({ userTaskKey }) => userTaskKey);
  const filter = isIn('userTaskKey', keys);
  const { items } = await searchCases({ kind: 'user-tasks', filter, sort: [], text: '', limit: keys.length });
  const names = new Map(items.map(({ key, caseName }) => [key, caseName]));
  return tasks.map((task) => ({ task, caseName: names.get(task.userTaskKey) ?? null }));
}

/**
 * Builds a filter for user tasks. A task matches if every word of `text` occurs in the name of the task, of its process or of its
 * process instance. If the text is the reference number of a process instance, the tasks of that instance and of its called
 * instances match too.
 */
export async function textFilter(
  text: string,
  within: Pick<CasesQuery, 'filter' | 'sort' | 'maxSearched'>,
  searchCases: SearchCases,
): Promise<{ readonly filter: Filter; readonly isComplete: boolean }> {
  const { items, isComplete } = await searchCases({
    ...within,
    kind: 'user-tasks',
    text,
    limit: MAX_FOUND_TASKS,
  });
  const byWords = isIn(
    'userTaskKey',
    items.map(({ key }) => key),
  );
  const reference = keyInText(text);
  return {
    filter: reference === undefined ? byWords : anyOf(byWords, is('rootProcessInstanceKey', reference)),
    isComplete,
  };
}
