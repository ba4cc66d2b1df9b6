/** The case of a task: what tells it from the other tasks with the same name. */
import { MAX_PAGE_ITEMS, type Filter, type RowOf, type UserTask } from '@grevy/api';
import { DISPLAY_NAME, IDENTIFIER_ENDINGS, keyInText, taskCaseName } from '@grevy/api/search';
import type { Cases, CasesQuery, EntityKind, Page, SortField } from '@grevy/read-model';
import { MAX_FOUND_TASKS } from '../limits.js';
import { allOf, anyOf, is, isIn, where } from './views.js';

/** Searches the read model with the access of the caller. It counts only as far as `maxTotal` asks. */
export type Search = <Kind extends EntityKind>(
  kind: Kind,
  filter: Filter,
  limit: number,
  sort?: readonly SortField[],
  maxTotal?: number,
  from?: number,
) => Promise<Page<RowOf<Kind>>>;

/** Asks the read model's query `cases` with the access of the caller. */
export type SearchCases = (query: CasesQuery) => Promise<Cases>;

export interface TaskWithCase {
  readonly task: UserTask;
  readonly caseName: string | null;
}

const MAY_NAME_A_CASE = anyOf(
  is('unindexedName', DISPLAY_NAME),
  ...IDENTIFIER_ENDINGS.map((ending) => where('unindexedName', { operator: '$like', value: `*${ending}` })),
);

export async function withCases(
  tasks: readonly UserTask[],
  search: Search,
): Promise<readonly TaskWithCase[]> {
  if (tasks.length === 0) return [];
  const ofInstances = isIn('processInstanceKey', [...new Set(tasks.map((task) => task.processInstanceKey))]);
  const scopeKeys = tasks.flatMap((task) => [task.elementInstanceKey, task.processInstanceKey]);
  const [instances, variables] = await Promise.all([
    search('process-instances', ofInstances, tasks.length),
    search('variables', allOf(ofInstances, isIn('scopeKey', scopeKeys), MAY_NAME_A_CASE), MAX_PAGE_ITEMS),
  ]);
  const businessIds = new Map(instances.items.map((each) => [each.processInstanceKey, each.businessId]));
  const byScope = new Map<string, RowOf<'variables'>[]>(scopeKeys.map((key) => [key, []]));
  for (const variable of variables.items) byScope.get(variable.scopeKey)?.push(variable);

  return tasks.map((task) => {
    const sources = {
      processDefinitionId: task.processDefinitionId,
      businessId: businessIds.get(task.processInstanceKey) ?? null,
      variables: byScope.get(task.processInstanceKey) ?? [],
    };
    return { task, caseName: taskCaseName(sources, byScope.get(task.elementInstanceKey) ?? []) };
  });
}

/**
 * Finds the tasks that have every word of the text in their name, or in the name of their process or case. The reference
 * of a request finds its tasks, also in called processes.
 */
export async function textFilter(
  text: string,
  within: Pick<CasesQuery, 'filter' | 'sort'>,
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
