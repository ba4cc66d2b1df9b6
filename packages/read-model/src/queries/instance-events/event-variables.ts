/** Finds the values that came with each event of a page. A value that a command has left unchanged is not in the history. */
import type { EventVariable } from '@grevy/api';
import { documentEntries, type JsonDocument } from '@grevy/protocol';
import { MAX_EVENT_VALUES_LENGTH, MAX_VARIABLES_OF_EVENT } from '../../limits.js';
import type { Database } from '../../storage/sqlite.js';
import { ACTOR_KINDS } from '../../storage/states.js';
import { ACTOR_COLUMNS, type ActorColumns, actorOf, JOIN_ACTOR } from '../actor.js';
import type { TreeInstance } from './call-tree.js';
import type { EventFacts, Writes } from './event-facts.js';

export interface FoundVariable extends EventVariable {
  /** The fields in which an overwritten object differs. They are found before masking, which makes two hidden values look equal. */
  readonly changedFields: readonly string[];
}

export interface EventVariables {
  readonly listed: readonly FoundVariable[];
  readonly omitted: number;
  /** Only the values that a signal has brought tell its name. */
  readonly signalName: string | null;
}

interface Write extends ActorColumns {
  readonly key: number;
  readonly instance: number;
  readonly since: number;
  readonly job: number | null;
  readonly followsFailure: number;
}

/** The values of the instances `?1` that came with the jobs `?2`, or from outside between the positions `?3` and `?4`. */
const WRITES = `WITH own AS MATERIALIZED (
    SELECT key, instance, scope, since, actor, job FROM variables WHERE instance IN (SELECT value FROM json_each(?1)))
  SELECT key, instance, since, job, ${ACTOR_COLUMNS},
    EXISTS (SELECT 1 FROM jobFailures f WHERE f.job = w.job AND f.since = w.since - 1) AS followsFailure FROM (
    SELECT * FROM own UNION ALL SELECT key, instance, scope, f.since, f.actor, f.job FROM own CROSS JOIN formerValues f ON variable = key) w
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
  const written = database
    .prepare<Write>(WRITES)
    .all(
      JSON.stringify(events.flatMap(({ writes, instance }) => (writes === undefined ? [] : instance.key))),
      JSON.stringify(all.flatMap((writes) => (writes.by === 'job' ? writes.job : []))),
      Math.min(Number.MAX_SAFE_INTEGER, ...ranges.map(({ after }) => after)),
      Math.min(Number.MAX_SAFE_INTEGER, Math.max(0, ...ranges.map(({ before }) => before))),
    );
  const found = withoutThoseOfFailures(written);
  let length = 0;
  return events.map(({ writes, instance }) => {
    const own =
      writes === undefined
        ? []
        : found.filter((write) => write.instance === instance.key && isAmong(write, writes));
    const listed: FoundVariable[] = [];
    for (const { key, since } of own.slice(0, MAX_VARIABLES_OF_EVENT)) {
      if (length >= MAX_EVENT_VALUES_LENGTH) break;
      const [current, earlier] = database
        .prepare<{ name: string; value: string; isTruncated: number }>(VALUES)
        .all(key, since)
        .map((row) => ({ ...row, isTruncated: row.isTruncated === 1 }));
      if (current === undefined) continue;
      const former = writes?.by === 'hand' ? (earlier ?? null) : null;
      length += current.value.length + (former?.value.length ?? 0);
      listed.push({
        ...current,
        former,
        changedFields: former === null ? [] : changedFieldsOf(current, former),
      });
    }
    const signalName = writes?.by === 'signal' ? (own[0]?.actorName ?? null) : null;
    return { listed, omitted: own.length - listed.length, signalName };
  });
}

/** The values of a failed attempt directly follow its failure on the log, and are no part of the job's result. */
function withoutThoseOfFailures(writes: readonly Write[]): readonly Write[] {
  const positions = new Set<number>();
  for (const { since, followsFailure } of writes)
    if (followsFailure === 1 || positions.has(since - 1)) positions.add(since);
  return writes.filter(({ since }) => !positions.has(since));
}

function changedFieldsOf(
  ...values: readonly Pick<EventVariable, 'value' | 'isTruncated'>[]
): readonly string[] {
  if (values.some(({ value, isTruncated }) => isTruncated || !value.startsWith('{'))) return [];
  const [current = [], former] = values.map(({ value }) => documentEntries(value as JsonDocument));
  const formerFields = new Map(former);
  return current.filter(([field, value]) => formerFields.get(field) !== value).map(([field]) => field);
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
