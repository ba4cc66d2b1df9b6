/** Reads the variable changes of each event on a page of a process instance's event list. */
import type { EventVariable } from '@grevy/api';
import { JSON_NULL, type JsonText, MAX_PATH_STEPS } from '@grevy/protocol';
import { JsonTree } from '@grevy/protocol/json-tree';
import type { PathStep } from '@grevy/protocol/variable-path';
import { MAX_CHANGED_PARTS_OF_LIST, MAX_EVENT_VALUES_LENGTH, MAX_VARIABLES_OF_EVENT } from '../../limits.js';
import type { Database } from '../../storage/sqlite.js';
import { variableWithKey } from '../../storage/variables/relations.js';
import type { VariableChange } from './removed-variables.js';

type Path = readonly PathStep[];

export interface FoundVariable extends EventVariable {
  /**
   * The paths at which the new value of an object or list differs from the old value. They are computed before masking, because
   * two masked values would look equal.
   */
  readonly changedPaths?: readonly Path[];
}

export interface EventVariables {
  readonly listed: readonly FoundVariable[];
  readonly omitted: number;
}

/** Selects the value that the variable `?1` got at the position `?2`, and its previous value. */
const VALUES = `SELECT (SELECT n.name FROM ${variableWithKey('?1', 'v')} JOIN names n ON n.id = v.name) AS name, since, value, isTruncated FROM (
  SELECT since, value, isTruncated FROM ${variableWithKey('?1')} WHERE since <= ?2 UNION ALL
  SELECT * FROM (SELECT since, value, isTruncated FROM formerValues WHERE variable = ?1 AND since <= ?2 ORDER BY since DESC LIMIT 2))
  ORDER BY since DESC LIMIT 2`;

interface WritesOfEvent {
  readonly writes: readonly VariableChange[];
  /** Whether the variables were changed by hand, and not by the process. If so, their former values are listed too. */
  readonly isByHand: boolean;
}

/**
 * Reads the variables of each event.
 * @param events the events, most important first. Once the values reach a total length limit, the later events get none.
 */
export function variablesOf(database: Database, events: readonly WritesOfEvent[]): readonly EventVariables[] {
  let length = 0;
  return events.map(({ writes, isByHand }) => {
    const listed: FoundVariable[] = [];
    let omitted = writes.length;
    const globalFirst = writes.toSorted(
      (one, other) => Number(one.scope !== null) - Number(other.scope !== null),
    );
    for (const { key, since, scope, isRemoved = false } of globalFirst) {
      if (listed.length === MAX_VARIABLES_OF_EVENT || length >= MAX_EVENT_VALUES_LENGTH) break;
      const rows = database
        .prepare<{ name: string; since: number; value: string; isTruncated: number }>(VALUES)
        .all(key, since);
      const [last, beforeLast] = rows.map(({ name, value, isTruncated }) => ({
        name,
        value,
        isTruncated: isTruncated === 1,
      }));
      if (last === undefined) continue;
      const current = isRemoved ? { name: last.name, value: JSON_NULL, isTruncated: false } : last;
      // Find the value that the variable had before this event. Normally the newest row is the event's own write, and the row
      // before it has the former value. A removal may have written no row, and then the newest row has the former value.
      const earlier = rows[0]?.since === since ? beforeLast : last;
      omitted -= 1;
      // A catch event stores each value of its payload twice: as a local variable, and in an enclosing scope. The local copy is
      // not listed.
      const isSame = ({ name, value }: FoundVariable) => name === current.name && value === current.value;
      if (!isByHand && !isRemoved && scope !== null && listed.some(isSame)) continue;
      const former = isByHand ? (earlier ?? null) : null;
      length += current.value.length + (former?.value.length ?? 0);
      listed.push({
        ...current,
        isRemoved: isRemoved || undefined,
        former,
        changedPaths:
          former === null || former.isTruncated || current.isTruncated
            ? []
            : changedPathsOf(
                new JsonTree(current.value as JsonText),
                new JsonTree(former.value as JsonText),
                [],
              ),
      });
    }
    return { listed, omitted };
  });
}

/**
 * Returns the paths at which two values differ. Lists of different lengths differ as a whole, because their items cannot be
 * paired by position.
 */
function changedPathsOf(
  current: JsonTree | undefined,
  former: JsonTree | undefined,
  path: Path,
): readonly Path[] {
  if (current?.text === former?.text) return [];
  if (current === undefined || former === undefined || path.length >= MAX_PATH_STEPS - 1) return [path];
  const areLists = current.isList && former.isList && current.children.size === former.children.size;
  if (!areLists && !(current.isObject && former.isObject)) return [path];
  const paths = [...new Set([...current.children.keys(), ...former.children.keys()])].flatMap((step) =>
    changedPathsOf(current.children.get(step), former.children.get(step), [...path, step]),
  );
  return areLists && paths.length > MAX_CHANGED_PARTS_OF_LIST ? [path] : paths;
}
