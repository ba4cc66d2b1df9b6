/** The case of a task: what tells it from the other tasks with the same name. */
import { MAX_PAGE_ITEMS, type Filter, type RowOf, type UserTask } from '@grevy/api';
import { identifierOf, IDENTIFIER_ENDINGS, identifyingText } from '@grevy/api/search';
import type { EntityKind, Page, SortField } from '@grevy/read-model';
import { MAX_CASE_NAME_LENGTH, MAX_SEARCHED_CASES } from '../limits.js';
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

export interface TaskWithCase {
  readonly task: UserTask;
  readonly caseName: string | null;
  /** The variable that the name comes from; undefined for a business id. */
  readonly variableName: string | undefined;
}

const DISPLAY_NAME = 'taskContextDisplayName';

const MAY_NAME_A_CASE = anyOf(
  is('unindexedName', DISPLAY_NAME),
  ...IDENTIFIER_ENDINGS.map((ending) => where('unindexedName', { operator: '$like', value: `*${ending}` })),
);

/** The variable `taskContextDisplayName`; else the business id; else the variable that identifies the instance. */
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
    const ofInstance = byScope.get(task.processInstanceKey) ?? [];
    const visible = [...(byScope.get(task.elementInstanceKey) ?? []), ...ofInstance];
    const value = visible.find(({ name }) => name === DISPLAY_NAME)?.value ?? '';
    const displayName = identifyingText(value, Infinity)?.slice(0, MAX_CASE_NAME_LENGTH);
    if (displayName !== undefined) return { task, caseName: displayName, variableName: DISPLAY_NAME };
    const businessId = businessIds.get(task.processInstanceKey) ?? null;
    if (businessId !== null) return { task, caseName: businessId, variableName: undefined };
    const identifier = identifierOf(ofInstance, task.processDefinitionId);
    return { task, caseName: identifier?.text ?? null, variableName: identifier?.name };
  });
}

/**
 * Finds the tasks whose name, process or case contains the text.
 * @param variableNames of the variables that are known to name cases
 */
export async function textFilter(
  text: string,
  variableNames: readonly string[],
  search: Search,
): Promise<Filter> {
  const contains = (field: string) =>
    anyOf(...patternsOf(text).map((value) => where(field, { operator: '$like', value })));
  const newestFirst = [{ field: 'processInstanceKey', order: 'DESC' }] as const;
  const [instances, ...variables] = await Promise.all([
    search('process-instances', contains('businessId'), MAX_SEARCHED_CASES, newestFirst),
    ...[...new Set([DISPLAY_NAME, ...variableNames])].map((name) =>
      search('variables', allOf(is('name', name), contains('value')), MAX_SEARCHED_CASES, newestFirst),
    ),
  ]);
  const scopeKeys = variables.flatMap(({ items }) => items.map(({ scopeKey }) => scopeKey));
  return anyOf(
    contains('name'),
    contains('processName'),
    isIn('processInstanceKey', [...instances.items.map((each) => each.processInstanceKey), ...scopeKeys]),
    isIn('elementInstanceKey', scopeKeys),
  );
}

/** Searches compare letters exactly, so the usual ways to capitalize the text are tried. */
function patternsOf(text: string): readonly string[] {
  const lower = text.toLowerCase();
  const capitalized = (start: RegExp) => lower.replace(start, (letter) => letter.toUpperCase());
  const spellings = [text, lower, text.toUpperCase(), capitalized(/^./u), capitalized(/(?<!\p{L})\p{L}/gu)];
  return [...new Set(spellings)].map((spelling) => `*${spelling.replace(/[*?\\]/g, '\\$&')}*`);
}
