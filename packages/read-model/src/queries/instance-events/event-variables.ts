/** Reads the values of each event of a page. A value that a command has left unchanged is not in the history. */
import type { EventVariable } from '@grevy/api';
import { documentEntries, type JsonDocument } from '@grevy/protocol';
import { MAX_EVENT_VALUES_LENGTH, MAX_VARIABLES_OF_EVENT } from '../../limits.js';
import type { Database } from '../../storage/sqlite.js';
import type { Write } from './variable-owners.js';

export interface FoundVariable extends EventVariable {
  /** The fields in which an overwritten object differs. They are found before masking, which makes two hidden values look equal. */
  readonly changedFields: readonly string[];
}

export interface EventVariables {
  readonly listed: readonly FoundVariable[];
  readonly omitted: number;
}

/** The value that the variable `?1` got at the position `?2`, and the one before. */
const VALUES = `SELECT (SELECT n.name FROM variables v JOIN names n ON n.id = v.name WHERE key = ?1) AS name, value, isTruncated FROM (
  SELECT since, value, isTruncated FROM variables WHERE key = ?1 AND since <= ?2 UNION ALL
  SELECT * FROM (SELECT since, value, isTruncated FROM formerValues WHERE variable = ?1 AND since <= ?2 ORDER BY since DESC LIMIT 2))
  ORDER BY since DESC LIMIT 2`;

interface WritesOfEvent {
  readonly writes: readonly Write[];
  /** Whether the former values are listed too. */
  readonly isByHand: boolean;
}

/** @param events the first ones get their values first, if those of the page are too long */
export function variablesOf(database: Database, events: readonly WritesOfEvent[]): readonly EventVariables[] {
  let length = 0;
  return events.map(({ writes, isByHand }) => {
    const listed: FoundVariable[] = [];
    let omitted = writes.length;
    const globalFirst = writes.toSorted(
      (one, other) => Number(one.scope !== null) - Number(other.scope !== null),
    );
    for (const { key, since, scope } of globalFirst) {
      if (listed.length === MAX_VARIABLES_OF_EVENT || length >= MAX_EVENT_VALUES_LENGTH) break;
      const [current, earlier] = database
        .prepare<{ name: string; value: string; isTruncated: number }>(VALUES)
        .all(key, since)
        .map((row) => ({ ...row, isTruncated: row.isTruncated === 1 }));
      if (current === undefined) continue;
      omitted -= 1;
      // An event keeps a local copy of each value that it passes on.
      const isSame = ({ name, value }: FoundVariable) => name === current.name && value === current.value;
      if (!isByHand && scope !== null && listed.some(isSame)) continue;
      const former = isByHand ? (earlier ?? null) : null;
      length += current.value.length + (former?.value.length ?? 0);
      listed.push({
        ...current,
        former,
        changedFields: former === null ? [] : changedFieldsOf(current, former),
      });
    }
    return { listed, omitted };
  });
}

function changedFieldsOf(
  ...values: readonly Pick<EventVariable, 'value' | 'isTruncated'>[]
): readonly string[] {
  if (values.some(({ value, isTruncated }) => isTruncated || !value.startsWith('{'))) return [];
  const [current = [], former] = values.map(({ value }) => documentEntries(value as JsonDocument));
  const formerFields = new Map(former);
  return current.filter(([field, value]) => formerFields.get(field) !== value).map(([field]) => field);
}
