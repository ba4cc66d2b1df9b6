/**
 * Reads the assignees of job-based user tasks from Tasklist. Until Camunda 8.9, only Tasklist knows them, and the engine does not
 * (spec 37 §2).
 */
import {
  type InstanceEntry,
  type Key,
  USER_TASK_JOB_TYPE,
  userTaskAttributes,
  userTaskOfHeaders,
} from '@grevy/protocol';
import type { Hierarchy, SourceReading } from '../bundle/bundle-item.js';
import { SEARCH_PAGE_ITEMS } from '../limits.js';
import { UnreadableSource } from '../records/record-source.js';
import type { ServerConnection } from '../target/server-connection.js';
import { finding } from './findings.js';
import { keyOf, SourceApi } from './rest/source-api.js';

/** The assignees by job key. An empty string means an open task without an assignee. */
export type Assignees = ReadonlyMap<Key, string>;

interface Task {
  readonly id: string;
  readonly assignee: string | null;
  readonly sortValues: readonly string[];
}

/**
 * Fetches the assignees of all open tasks.
 * @param connection a connection to Tasklist's API `/v1`
 */
export async function fetchAssignees(connection: ServerConnection): Promise<Assignees> {
  const api = new SourceApi(connection);
  const assignees = new Map<Key, string>();
  for (let searchAfter: readonly string[] | undefined; ;) {
    const found = await api.searchOnce('tasks', {
      state: 'CREATED',
      pageSize: SEARCH_PAGE_ITEMS,
      searchAfter,
    });
    if (!Array.isArray(found))
      throw new UnreadableSource(
        'POST /v1/tasks/search has not returned a list. Is this the address of Tasklist?',
      );
    const tasks = found as readonly Task[];
    const known = assignees.size;
    for (const { id, assignee } of tasks) assignees.set(keyOf(id), assignee ?? '');
    if (tasks.length === 0) return assignees;
    if (assignees.size === known)
      throw new UnreadableSource('POST /v1/tasks/search has returned the same page again.');
    searchAfter = tasks.at(-1)?.sortValues;
  }
}

/**
 * Adds assignees to the job-based user tasks of a reading.
 * @param assignees undefined if Tasklist has not been read
 */
export async function* withAssignees(
  reading: SourceReading,
  assignees: Assignees | undefined,
): SourceReading {
  try {
    let next = await reading.next();
    for (; next.done !== true; next = await reading.next()) {
      const item = next.value;
      yield item.kind === 'hierarchy'
        ? { ...item, hierarchy: assignedHierarchy(item.hierarchy, assignees) }
        : item;
    }
    return next.value;
  } catch (error) {
    // Throwing the error into the reader makes it close its files and connections.
    await reading.throw(error);
    throw error;
  }
}

function assignedHierarchy(hierarchy: Hierarchy, assignees: Assignees | undefined): Hierarchy {
  const unknownIds = new Set<string>();
  const entries = hierarchy.entries.map((entry): InstanceEntry => {
    if (entry.type !== 'JOB' || entry.value.value.type !== USER_TASK_JOB_TYPE) return entry;
    const { key, value, hasTaskAttributes, taskAttributes } = entry.value;
    const assignee = assignees?.get(key);
    if (assignee === undefined && !hasTaskAttributes) unknownIds.add(value.elementId);
    const known = hasTaskAttributes ? taskAttributes : userTaskOfHeaders(value.customHeaders);
    if (assignee === undefined || assignee === known.assignee) return entry;
    const attributes = userTaskAttributes.create({ ...known, assignee });
    return { type: 'JOB', value: { ...entry.value, hasTaskAttributes: true, taskAttributes: attributes } };
  });
  const source = assignees === undefined ? 'Only Tasklist knows' : 'Tasklist does not say';
  const findings = [...unknownIds].map((id) =>
    finding(
      'unknown-assignees',
      `${source} who has claimed the job-based user task '${id}'. It keeps the attributes of its model.`,
    ),
  );
  return { ...hierarchy, entries, findings: [...hierarchy.findings, ...findings] };
}
