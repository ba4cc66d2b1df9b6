/**
 * Lists the running instances that the engine has banned after an internal error. They are rare, so each is listed as a separate
 * problem instead of being grouped.
 */
import { keyTextOf } from '../result-rows.js';
import { type ProblemGroup, problemGroupsQuery, PROCESS_COLUMNS } from './problem-group.js';

export interface BannedInstance extends ProblemGroup {
  readonly processInstanceKey: string;
}

export const BANNED_INSTANCES = problemGroupsQuery<BannedInstance>((database, { limit }, visible) =>
  database
    .prepare<ProblemGroup & { key: number }>(
      `SELECT ${PROCESS_COLUMNS}, 1 AS count, oldestMs, i.key
       FROM (SELECT key, definition, startedMs AS oldestMs FROM bannedInstances CROSS JOIN processInstances USING (key) WHERE state = 0) i
       CROSS JOIN definitions d ON d.key = i.definition CROSS JOIN processes p ON p.id = d.process WHERE ${visible.sql} LIMIT ?`,
    )
    .all(...visible.parameters, limit)
    .map(({ key, ...group }) => ({ ...group, processInstanceKey: keyTextOf(key) })),
);
