/**
 * The API schemas for requesters, who are people that start processes from the task list. They see the processes that they may
 * start, and the instances that they have started.
 */
import { DEFAULT_REQUESTS, MAX_REQUEST_KEYS } from '../limits.js';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { choice, date, flag, integer, key, searchText, text } from '../schema/scalars.js';
import { nullable, optional, type Read } from '../schema/schema.js';

/** A process that can be started, because it has a none start event. The fields describe its latest version. */
export const startableProcess = object({
  processDefinitionKey: key,
  processDefinitionId: text,
  name: nullable(text),
  tenantId: text,
  hasStartForm: flag,
});

export type StartableProcess = Result<typeof startableProcess>;

export const requestSearch = object(
  {
    /** A text to search for within the process name, the case name and the instance key. */
    search: optional(searchText, ''),
    limit: optional(integer, DEFAULT_REQUESTS),
    /** The `nextCursor` of the page before. */
    after: optional(text),
    /**
     * Limits the search to these process instances. An anonymous caller must list the keys, because the server cannot tell which
     * instances that caller has started.
     */
    processInstanceKeys: optional(listOf(key, MAX_REQUEST_KEYS)),
  },
  'refused',
);

export type RequestSearch = Read<typeof requestSearch>;

/** An active element of the instance, or of an instance that it has called. */
const requestStep = object({
  /** The name of the element, or else of the nearest enclosing sub-process or call activity that has a name. */
  name: nullable(text),
  isUserTask: flag,
  assignee: nullable(text),
  /** Candidates are listed only while the task has no assignee. */
  candidateUsers: listOf(text),
  candidateGroups: listOf(text),
  /** The key of the step's user task. For a signed-in caller, it is null unless the task is assigned to that caller. */
  userTaskKey: nullable(key),
});

export type RequestStep = Result<typeof requestStep>;

const REQUEST_FIELDS = {
  processInstanceKey: key,
  processDefinitionId: text,
  processName: nullable(text),
  tenantId: text,
  caseName: nullable(text),
  /** When the instance started, or null if that was during a gap in the history. */
  startDate: nullable(date),
  endDate: nullable(date),
  /** `DELAYED` means that the instance has an incident, and `ENDED` that it ended during a gap in the history. */
  state: choice('ACTIVE', 'DELAYED', 'COMPLETED', 'CANCELED', 'ENDED'),
  steps: listOf(requestStep),
  hasMoreSteps: flag,
  /** The name of the end event at which the instance has completed. */
  outcome: nullable(text),
};

/** The view of a process instance for the person who has started it. */
export const ownRequest = object(REQUEST_FIELDS);

export type OwnRequest = Result<typeof ownRequest>;

/** An element that has ended, in the instance or in one that it has called. */
const pastStep = object({
  name: nullable(text),
  endDate: date,
  isCanceled: flag,
  assignee: nullable(text),
  /** The signed-in user who has completed the task, if the audit log has that entry. */
  completedBy: nullable(text),
  /** The key of the step's user task. For a signed-in caller, it is null unless the task was assigned to that caller. */
  userTaskKey: nullable(key),
});

const requestHistory = object({
  /** The key of the process definition, whose start form provides the labels of the submitted variables. */
  processDefinitionKey: key,
  hasStartForm: flag,
  /** The variables that the caller passed when creating the instance. Each has its original value, as JSON text. */
  submitted: listOf(object({ name: text, value: text, isTruncated: flag })),
  /** The ended steps, oldest first. */
  timeline: listOf(pastStep),
  /** Whether a limit, the retention or a gap in the history has left something out. */
  isIncomplete: flag,
});

export type RequestHistory = Result<typeof requestHistory>;

/** A process instance that the caller has started, with its history. */
export const requestWithHistory = object({ ...REQUEST_FIELDS, history: requestHistory });

export type RequestWithHistory = Result<typeof requestWithHistory>;

export const requestPage = object({
  items: listOf(ownRequest),
  /**
   * The cursor of the next page, or null on the last page. A search may end a page early, so a page that is not full can have a
   * cursor.
   */
  nextCursor: nullable(text),
});

export type RequestPage = Result<typeof requestPage>;
