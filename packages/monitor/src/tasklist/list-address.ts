/** Converts the inbox's view, search, filters, sort order and page between the URL and the server's request format. */
import type { InboxFilter, InboxSort, InboxView } from '@grevy/api';
import { withQuery } from '../address.js';
import { TASKLIST } from './address.js';

export const VIEWS: readonly InboxView[] = ['mine', 'groups', 'later', 'done', 'all'];
export const SORTS: readonly InboxSort[] = ['urgency', 'dueDate', 'newest', 'oldest', 'priority'];
export const DUE_FILTERS = ['overdue', 'today', 'week'] as const;
export const PRIORITY_FILTERS = ['urgent', 'high', 'low'] as const;

export const DEFAULT_PRIORITY = 50;
export const URGENT_FROM = 75;

/** The inbox's filters. An undefined property does not filter. Null selects the tasks without a group, or without an assignee. */
export interface Filters {
  readonly process?: string | undefined;
  readonly task?: string | undefined;
  readonly group?: string | null | undefined;
  readonly assignee?: string | null | undefined;
  readonly due?: (typeof DUE_FILTERS)[number] | undefined;
  readonly priority?: (typeof PRIORITY_FILTERS)[number] | undefined;
}

export interface ListAddress {
  readonly view: InboxView;
  readonly search?: string | undefined;
  readonly filters?: Filters | undefined;
  readonly sort?: InboxSort | undefined;
  /** The page number, starting at 1. */
  readonly page?: number | undefined;
}

export interface ListState extends ListAddress {
  readonly search: string;
  readonly filters: Filters;
  readonly page: number;
}

export function viewIn(query: URLSearchParams): InboxView | undefined {
  return VIEWS.find((each) => each === query.get('view'));
}

export function listIn(query: URLSearchParams, view: InboxView): ListState {
  const text = (name: string) => query.get(name) || undefined;
  const textOrNone = (name: string) => (query.getAll('without').includes(name) ? null : text(name));
  const page = query.get('page') ?? '';
  return {
    view,
    search: text('q') ?? '',
    filters: {
      process: text('process'),
      task: text('task'),
      group: textOrNone('group'),
      assignee: hasSeveralAssignees(view) ? textOrNone('assignee') : undefined,
      due: view === 'done' ? undefined : DUE_FILTERS.find((each) => each === text('due')),
      priority: PRIORITY_FILTERS.find((each) => each === text('priority')),
    },
    sort: SORTS.find((each) => each === text('sort')),
    page: /^[1-9]\d{0,5}$/.test(page) ? Number(page) : 1,
  };
}

export function hasSeveralAssignees(view: InboxView): boolean {
  return view === 'all';
}

/**
 * Returns the URL of a list of tasks.
 * @param path the path of the task that is open beside the list, if any
 */
export function toList({ view, search, filters = {}, sort, page = 1 }: ListAddress, path = TASKLIST): string {
  const query = new URLSearchParams({ view });
  const values = { q: search, ...filters, sort, page: page > 1 ? String(page) : undefined };
  for (const [name, value] of Object.entries(values)) {
    if (value === null) query.append('without', name);
    else if (value !== undefined && value !== '') query.set(name, value);
  }
  return withQuery(path, query);
}

export function isNarrowed({ search, filters }: ListState): boolean {
  return search !== '' || Object.values(filters).some((value) => value !== undefined);
}

const PRIORITIES: Readonly<Record<(typeof PRIORITY_FILTERS)[number], InboxFilter>> = {
  urgent: { minPriority: URGENT_FROM },
  high: { minPriority: DEFAULT_PRIORITY + 1 },
  low: { maxPriority: DEFAULT_PRIORITY - 1 },
};

/** Converts the filters to the server's request format. For due dates, a day ends at midnight in the browser's time zone. */
export function requestFilterOf({ process, task, group, assignee, due, priority }: Filters): InboxFilter {
  const now = new Date();
  const endOfDay = (days: number) =>
    new Date(now.getFullYear(), now.getMonth(), now.getDate() + days + 1).toISOString();
  return {
    ...(process !== undefined && { processDefinitionId: process }),
    ...(task !== undefined && { taskName: task }),
    ...(group !== undefined && (group === null ? { hasCandidateGroup: false } : { candidateGroup: group })),
    ...(assignee !== undefined && (assignee === null ? { hasAssignee: false } : { assignee })),
    ...(due === 'overdue' && { isOverdue: true }),
    ...(due === 'today' && { dueBefore: endOfDay(0) }),
    ...(due === 'week' && { dueBefore: endOfDay(7) }),
    ...(priority !== undefined && PRIORITIES[priority]),
  };
}
