/** Finds the values that came with each event of a page. A value that a command has left unchanged is not in the history. */
import type { EventVariable } from '@grevy/api';
import { MAX_EVENT_VALUES_LENGTH, MAX_VARIABLES_OF_EVENT } from '../../limits.js';
import type { Database } from '../../storage/sqlite.js';
import { ACTOR_KINDS } from '../../storage/states.js';
import { ACTOR_COLUMNS, type ActorColumns, actorOf, JOIN_ACTOR } from '../actor.js';
import type { TreeInstance } from './call-tree.js';
import type { EventFacts, Writes } from './event-facts.js';

export interface EventVariables {
  readonly listed: readonly EventVariable[];
  readonly omitted: number;
  /** Only the values that a signal has brought tell its name. */
  readonly signalName: string | null;
}

interface Write extends ActorColumns {
  readonly key: number;
  readonly instance: number;
  readonly since: number;
  readonly job: number | null;
}

/** The values of the instances `?1` that came with the jobs `?2`, or from outside between the positions `?3` and `?4`. */
const WRITES = `WITH own AS MATERIALIZED (
    SELECT key, instance, scope, since, actor, job FROM variables WHERE instance IN (SELECT value FROM json_each(?1)))
  SELECT key, instance, since, job, ${ACTOR_COLUMNS} FROM (
    SELECT * FROM own UNION ALL SELECT key, instance, scope, f.since, f.actor, f.job FROM own CROSS JOIN formerValues f ON variable = key)
  ${JOIN_ACTOR} WHERE job IN (SELECT value FROM json_each(?2))
    OR job IS NULL AND actors.kind <> ${ACTOR_KINDS.indexOf('PROCESS')} AND since > ?3 AND since < ?4
  ORDER BY scope IS NOT NULL, since`;

/** The value that the variable `?1` got at the position `?2`, and the one before. */
const VALUES = `SELECT (SELECT n.name FROM variables v JOIN names n ON n.id = v.name WHERE key = ?1) AS name, value, isTruncated FROM (
  SELECT since, value, isTruncated FROM variables WHERE key = ?1 AND since <= ?2 UNION ALL
  SELECT * FROM (SELECT since, value, isTruncated FROM formerValues WHERE variable = ?1 AND since <= ?2 ORDER BY since DESC LIMIT 2))
  ORDER BY since DESC LIMIT 2`;

/** @param events the first ones get their values first, if those of the page are too long */
export function variablesOf(
  database: Database,
  events: readonly (EventFacts & { readonly instance: TreeInstance })[],
): readonly EventVariables[] {
  const all = events.flatMap(({ writes }) => writes ?? []);
  const ranges = all.filter((writes) => writes.by !== 'job');
  const found = database
    .prepare<Write>(WRITES)
    .all(
      JSON.stringify(events.flatMap(({ writes, instance }) => (writes === undefined ? [] : instance.key))),
      JSON.stringify(all.flatMap((writes) => (writes.by === 'job' ? writes.job : []))),
      Math.min(Number.MAX_SAFE_INTEGER, ...ranges.map(({ after }) => after)),
      Math.min(Number.MAX_SAFE_INTEGER, Math.max(0, ...ranges.map(({ before }) => before))),
    );
  let length = 0;
  return events.map(({ writes, instance }) => {
    const own =
      writes === undefined
        ? []
        : found.filter((write) => write.instance === instance.key && isAmong(write, writes));
    const listed: EventVariable[] = [];
    for (const { key, since } of own.slice(0, MAX_VARIABLES_OF_EVENT)) {
      if (length >= MAX_EVENT_VALUES_LENGTH) break;
      const [current, earlier] = database
        .prepare<{ name: string; value: string; isTruncated: number }>(VALUES)
        .all(key, since)
        .map((row) => ({ ...row, isTruncated: row.isTruncated === 1 }));
      if (current === undefined) continue;
      const former = writes?.by === 'hand' ? (earlier ?? null) : null;
      length += current.value.length + (former?.value.length ?? 0);
      listed.push({ ...current, former });
    }
    const signalName = writes?.by === 'signal' ? (own[0]?.actorName ?? null) : null;
    return { listed, omitted: own.length - listed.length, signalName };
  });
}

function isAmong(write: Write, writes: Writes): boolean {
  if (writes.by === 'job') return write.job === writes.job;
  if (write.job !== null || write.since <= writes.after || write.since >= writes.before) return false;
  const actor = actorOf(write);
  switch (writes.by) {
    case 'message':
      return actor?.kind === 'MESSAGE' && actor.name === writes.name;
    case 'signal':
      return actor?.kind === 'SIGNAL';
    case 'hand':
    case 'sender':
      return actor?.kind === 'USER' || actor?.kind === 'CLIENT';
  }
}
