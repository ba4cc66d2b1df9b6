/** The inbox of a task list: one person's user tasks, each with the case that it belongs to. */
import { DEFAULT_INBOX_ITEMS, MAX_FILTER_CONDITIONS } from '../limits.js';
import { userTaskResource } from '../resources/user-tasks.js';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { choice, date, flag, integer, searchText, text } from '../schema/scalars.js';
import { nullable, optional, type Read } from '../schema/schema.js';

const inboxView = choice('mine', 'groups', 'later', 'done', 'all');

export type InboxView = Read<typeof inboxView>;

/** The sort orders of an inbox. `urgency` puts overdue tasks first, and then sorts like `priority`. */
const inboxSort = choice('urgency', 'dueDate', 'newest', 'oldest', 'priority');

export type InboxSort = Read<typeof inboxSort>;

const inboxFilter = object(
  {
    processDefinitionId: optional(text),
    /** The name of the task. For a task without a name, the element ID is compared. */
    taskName: optional(text),
    candidateGroup: optional(text),
    hasCandidateGroup: optional(flag),
    assignee: optional(text),
    hasAssignee: optional(flag),
    isOverdue: optional(flag),
    dueBefore: optional(date),
    minPriority: optional(integer),
    maxPriority: optional(integer),
  },
  'refused',
);

export type InboxFilter = Partial<Read<typeof inboxFilter>>;

export const inboxRequest = object(
  {
    view: optional(inboxView, 'mine'),
    /** The user whose inbox is requested. This only filters the tasks, and does not affect what the caller may see. */
    username: text,
    groups: optional(listOf(text, MAX_FILTER_CONDITIONS), []),
    /** Words in the name of the task, of its process or of its case. */
    search: optional(searchText, ''),
    filter: optional(inboxFilter),
    /**
     * The sort order. By default, the view `later` is sorted by follow-up date, `done` by latest completion, and the other views
     * by urgency.
     */
    sort: optional(inboxSort),
    /** How many tasks to skip. */
    from: optional(integer, 0),
    limit: optional(integer, DEFAULT_INBOX_ITEMS),
  },
  'refused',
);

export type InboxRequest = Read<typeof inboxRequest>;

export const inboxItem = object({
  task: userTaskResource.searchResult,
  caseName: nullable(text),
  /** Whether the task's process instance is suspended, so that the task cannot be changed. */
  isSuspended: flag,
});

export type InboxItem = Result<typeof inboxItem>;

const inboxCount = object({ totalItems: integer, hasMoreTotalItems: flag });

export type InboxCount = Result<typeof inboxCount>;

export const inbox = object({
  items: listOf(inboxItem),
  hasMore: flag,
  /** False if the text search did not cover all tasks of the view. */
  isSearchComplete: flag,
  /** The number of matching tasks across all pages. */
  total: inboxCount,
  /** The number of tasks in each view, regardless of the search and the filter. */
  counts: object({ mine: inboxCount, groups: inboxCount, later: inboxCount }),
});

export type Inbox = Result<typeof inbox>;
