/**
 * Builds the entries for one page of a process instance's history. Each entry says what happened, where in the process, and with
 * which variables.
 */
import type { InstanceEvent } from '@grevy/api';
import type { Database } from '../../storage/sqlite.js';
import { actorOf } from '../actor.js';
import { dateOf, keyTextOf } from '../result-rows.js';
import { placesOf } from './event-places.js';
import { cursorOf, EVENT_SOURCES, type EventRow } from './event-rows.js';
import { type EventContext, EventSources } from './event-sources.js';
import { type FoundVariable, variablesOf } from './event-variables.js';
import { type Removal, removalsIn, withRemovals } from './removed-variables.js';
import type { Write } from './variable-owners.js';

export interface FoundEvent extends InstanceEvent {
  readonly variables: readonly FoundVariable[];
  /**
   * If a message or a signal has caused this history entry, its key. The sender of that message or signal is shown as the entry's
   * actor.
   */
  readonly sentKey?: string | undefined;
}

/**
 * Describes the events of a page.
 * @param rows the rows of the events, the newest first as in the result
 */
export function describeEvents(
  database: Database,
  context: EventContext,
  rows: readonly EventRow[],
  allSteps: boolean,
): FoundEvent[] {
  const { tree, owners } = context;
  const sources = new EventSources(database, context, rows);
  const events = rows.flatMap((row) => {
    const [source, instance] = [EVENT_SOURCES[row.source], tree.instances.get(row.instance)];
    return source && instance ? { row, source, instance, facts: sources[source](row, instance) } : [];
  });
  const subjects = events.map(({ instance, facts }) => ({ instance, ...facts }));
  const places = placesOf(database, tree, subjects);
  const after = positionBefore(database, rows);
  const removals = new Map<number, ReadonlyMap<number, Removal>>();
  const variables = variablesOf(
    database,
    events.map(({ row, source, instance, facts }) => {
      owners.read(instance, after);
      const writes = owners.writesOf(source, source === 'failure' ? row.position : row.key);
      // A called instance starts with copies of its caller's variables. These copies are nothing new, so they are listed only if
      // the query asks for `allSteps`.
      const areCopies = source === 'start' && instance.parent !== null;
      const shown = allSteps ? writes : writes.filter(({ isInput }) => !isInput && !areCopies);
      const removed = removals.getOrInsertComputed(instance.key, () => removalsIn(database, instance.key));
      return {
        writes: withRemovals(shown, removed, source === 'audit' ? row.key : undefined),
        isByHand: facts.kind === 'VARIABLES_SET',
      };
    }),
  );
  return events.map(({ row, source, instance, facts }, index) => ({
    id: cursorOf(row),
    kind: facts.kind,
    date: row.ms === 0 ? null : dateOf(row.ms),
    processInstanceKey: keyTextOf(instance.key),
    processName: facts.process?.name ?? instance.name,
    version: facts.process?.version ?? null,
    element: places[index]?.element ?? null,
    scopes: places[index]?.scopes ?? [],
    actor: facts.actor ?? null,
    isBatchOperation: facts.isBatchOperation ?? false,
    assignee: facts.assignee ?? null,
    messageName: facts.messageName ?? null,
    signalName:
      facts.signalName ?? (source === 'element' ? olderSignalName(owners.writesOf(source, row.key)) : null),
    sentKey: facts.sent === undefined ? undefined : keyTextOf(facts.sent),
    targets: facts.targets,
    restart: facts.restart,
    errorCode: facts.errorCode ?? null,
    text: facts.text || null,
    failures: facts.failures || null,
    variables: variables[index]?.listed ?? [],
    omittedVariables: variables[index]?.omitted ?? 0,
  }));
}

/**
 * Finds the name of a signal in history that has no note of it. Such history has the signal's name only as the
 * author of the variables that the signal has set.
 */
function olderSignalName(writes: readonly Write[]): string | null {
  return (
    writes.find((write) => write.writer === null && actorOf(write)?.kind === 'SIGNAL')?.actorName ?? null
  );
}

/** Returns a position that precedes all variable writes of these events. */
function positionBefore(database: Database, rows: readonly EventRow[]): number {
  const startOf = ({ source, key, position }: EventRow) => {
    if (EVENT_SOURCES[source] === 'start') return 0;
    if (EVENT_SOURCES[source] !== 'element') return position - 1;
    return (
      database.prepare<{ since: number }>('SELECT since FROM elementInstances WHERE key = ?').get(key)
        ?.since ?? 0
    );
  };
  return Math.max(0, Math.min(...rows.map(startOf)));
}
