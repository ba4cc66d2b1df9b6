/**
 * GROUP_NAMES RESOLVE: replaces group names with group IDs in the open user tasks that are stored with names. Each partition does
 * this once after an upgrade (ADR 137). No task listener runs, because each task is still offered to the same people.
 */
import {
  isKey,
  NO_KEY,
  VALUE_TYPES,
  type Key,
  type NamedGroup,
  RESOLVE_GROUP_NAMES_ACTION,
} from '@grevy/protocol';
import { resolveGroupNames } from '../../behaviours/user-tasks/candidate-groups.js';
import type { Processing } from '../../kernel/processing.js';
import { GROUP_NAMES_PAGE_BATCH_SHARE, GROUP_NAMES_PAGE_KEYS } from '../../limits.js';
import type { UserTask } from '../../state/user-tasks.js';
import type { CommandHandler } from '../handler.js';
import { jobBasedUserTask } from '../user-task/requested-changes.js';

const { value: groupNamesValue } = VALUE_TYPES.GROUP_NAMES;

export function beginResolvingOpenTasks(processing: Processing): void {
  const value = groupNamesValue.create({ endKey: processing.state.keys.peek(0) });
  processing.followUpInNextBatch('GROUP_NAMES', 'RESOLVE', NO_KEY, value);
}

export const resolveOpenTasks: CommandHandler<'GROUP_NAMES'> = {
  process(processing, { value }) {
    const { state, batch, environment } = processing;
    const reservedBytes = environment.limits.maxBatchBytes * (1 - GROUP_NAMES_PAGE_BATCH_SHARE);
    const keys = [state.userTasks.native, state.jobs]
      .flatMap((table) => firstKeys(table.keysAfter(value.lastKey), value.endKey))
      .sort((one, other) => one - other)
      .slice(0, GROUP_NAMES_PAGE_KEYS);
    let { lastKey } = value;
    for (const key of keys) {
      resolveTask(processing, key);
      lastKey = key;
      if (!batch.hasCapacityFor(reservedBytes)) break;
    }
    processing.event('GROUP_NAMES', 'RESOLVED', NO_KEY, { ...value, lastKey });
    if (keys.length > 0)
      processing.followUpInNextBatch('GROUP_NAMES', 'RESOLVE', NO_KEY, { ...value, lastKey });
  },
};

function firstKeys(ascending: Iterable<number>, endKey: Key): readonly Key[] {
  const keys: Key[] = [];
  for (const key of ascending) {
    if (key >= endKey || keys.length >= GROUP_NAMES_PAGE_KEYS) break;
    if (isKey(key)) keys.push(key);
  }
  return keys;
}

function resolveTask(processing: Processing, key: Key): void {
  const { userTasks, jobs, elementInstances } = processing.state;
  const native = userTasks.native.get(key);
  if (native !== undefined && native.state !== 'CREATED') return resolveChangingTask(processing, key, native);
  // Skip a job whose element instance no longer exists. Otherwise it would make the command fail for all tasks of this page.
  if (native === undefined && !elementInstances.has(jobs.getOrThrow(key).value.elementInstanceKey)) return;
  const task = native?.value ?? jobBasedUserTask(processing, key);
  if (task === undefined) return;
  const candidateGroupsList = resolveGroupNames(processing, task.candidateGroupsList);
  if (candidateGroupsList === task.candidateGroupsList) return;
  const changes = {
    candidateGroupsList,
    changedAttributes: ['candidateGroupsList'],
    action: RESOLVE_GROUP_NAMES_ACTION,
  };
  processing.event('USER_TASK', 'UPDATED', key, { ...task, ...changes });
}

/**
 * Replaces group names with IDs in a task that has a change waiting for listeners. USER_TASK UPDATED would discard that change,
 * so TASK_RESOLVED is written instead. The IDs then appear in the event that ends the change.
 */
function resolveChangingTask(processing: Processing, key: Key, { value, change }: UserTask): void {
  const texts = new Set([...value.candidateGroupsList, ...change.value.candidateGroupsList]);
  const groups = [...texts].flatMap((name): NamedGroup[] => {
    const [groupId = name] = resolveGroupNames(processing, [name]);
    return groupId === name ? [] : [{ key: NO_KEY, groupId, name, isDeleted: false }];
  });
  if (groups.length > 0)
    processing.event('GROUP_NAMES', 'TASK_RESOLVED', key, groupNamesValue.create({ groups }));
}
