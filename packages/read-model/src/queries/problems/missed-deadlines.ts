/** Counts the running instances that are older than the deadline of their version. The deadline is read from the deployed file. */
import { inflateRawSync } from 'node:zlib';
import { DEADLINE_PROPERTY, deadlineMsOf } from '@grevy/protocol/process-deadline';
import { BoundedMap } from '@grevy/runtime';
import { propertyOfProcess } from '../../entities/process-definitions/model-description.js';
import type { ResourceRow } from '../../entities/resources/row.js';
import { MAX_CACHED_DEADLINES } from '../../limits.js';
import type { Database } from '../../storage/sqlite.js';
import {
  type ProblemGroup,
  problemGroupsQuery,
  type ProblemGroupsQuery,
  PROCESS_COLUMNS,
} from './problem-group.js';

export interface DeadlinesQuery extends Pick<ProblemGroupsQuery, 'limit'> {
  /** The engine's time. */
  readonly nowMs: number;
}

/**
 * The instances of one version that have missed its deadline. The count is 0 if all start times are unknown, as after a gap in
 * the history.
 */
export interface MissedDeadline extends ProblemGroup {
  /** The deadline as it is written in the model. */
  readonly deadline: string;
  readonly deadlineMs: number;
}

const RUNNING = 'processInstances INDEXED BY runningInstancesByDefinition WHERE state = 0';

export const MISSED_DEADLINES = problemGroupsQuery<MissedDeadline, DeadlinesQuery>(
  (database, query, visible) =>
    database
      .prepare<Omit<ProblemGroup, 'count' | 'oldestMs'> & { key: number }>(
        `SELECT d.key, ${PROCESS_COLUMNS} FROM definitions d JOIN processes p ON p.id = d.process
       WHERE ${visible.sql} AND EXISTS (SELECT 1 FROM ${RUNNING} AND definition = d.key)`,
      )
      .all(...visible.parameters)
      .flatMap(({ key, ...process }) => {
        const deadline = deadlineOf(database, key, process.processDefinitionId);
        const deadlineMs = deadlineMsOf(deadline);
        if (deadlineMs === undefined) return [];
        return database
          .prepare<Pick<ProblemGroup, 'count' | 'oldestMs'>>(
            `SELECT sum(startedMs > 0) AS count, min(startedMs) AS oldestMs
           FROM ${RUNNING} AND definition = ? AND startedMs < ? GROUP BY definition`,
          )
          .all(key, query.nowMs - deadlineMs)
          .map((late) => ({ ...process, ...late, deadline, deadlineMs }));
      })
      .slice(0, query.limit),
);

/**
 * Caches the deadlines by process definition key. Each database has its own cache, because two read models on one thread may use
 * the same key for different definitions.
 */
const cachedDeadlines = new WeakMap<Database, BoundedMap<number, string>>();

/** Returns the deadline of a version, or an empty string if it has no valid deadline. */
function deadlineOf(database: Database, key: number, processId: string): string {
  const cache = cachedDeadlines.getOrInsertComputed(database, () => new BoundedMap(MAX_CACHED_DEADLINES));
  const cached = cache.get(key);
  if (cached !== undefined) return cached;
  const file = database
    .prepare<Pick<ResourceRow, 'content'>>('SELECT content FROM resources WHERE key = ?')
    .get(key);
  if (file === undefined) return '';
  const value = deadlineIn(inflateRawSync(file.content), processId);
  const deadline = deadlineMsOf(value) === undefined ? '' : value.trim();
  cache.set(key, deadline);
  return deadline;
}

/**
 * Reads the deadline from a BPMN file. To save time, a file is parsed only if its bytes contain the property's name. A file with
 * a zero byte is always parsed, because it may be UTF-16, in which the name would not be found.
 */
function deadlineIn(xml: Buffer, processId: string): string {
  if (!xml.includes(DEADLINE_PROPERTY) && !xml.includes(0)) return '';
  return propertyOfProcess(xml, processId, DEADLINE_PROPERTY) ?? '';
}
