/** Finds the element instance that has received each message and each signal of an instance. */
import { NoteKind } from '../../entities/instance-notes/row.js';
import { KEYS_PER_PARTITION } from '../../storage/column-values.js';
import type { Database } from '../../storage/sqlite.js';
import { isType } from './event-rows.js';

export interface Arrival {
  /** The key of the message's row in the table `correlations`. It is null for a signal. */
  readonly correlation: number | null;
  readonly position: number;
  readonly ms: number;
  /**
   * The key of the element instance that has subscribed. A receive task or an ordinary catch event receives the message or signal
   * itself. With a boundary event, for example, the activity subscribes but the boundary event receives it.
   */
  readonly scope: number | null;
  readonly elementId: string;
  readonly name: string;
  /** The key of the message or of the signal. */
  readonly sent: number;
}

const ARRIVALS = `
  SELECT key AS correlation, key % ${KEYS_PER_PARTITION} AS position, correlatedMs AS ms, elementInstance AS scope, elementId,
    messageName AS name, message AS sent FROM correlations WHERE instance = ?1
  UNION ALL SELECT NULL, since, notedMs, elementInstance, elementIds ->> 0, name, subject
  FROM instanceNotes WHERE instance = ?1 AND kind = ${NoteKind.SIGNAL} ORDER BY position`;

/**
 * The SQL that selects the element instances that can receive a message or a signal, in the order of their activation. The start
 * event of an event sub-process is sorted by the activation of that sub-process, because listeners may delay the event's own
 * activation.
 */
const RECEIVERS = `SELECT key, (SELECT elementId FROM elements WHERE id = element) AS elementId,
    coalesce(iif(${isType('START_EVENT')},
      (SELECT since FROM elementInstances WHERE key = e.scope AND ${isType('EVENT_SUB_PROCESS')}), NULL), since) AS since
  FROM elementInstances e
  WHERE instance = ? AND ${isType('START_EVENT', 'BOUNDARY_EVENT', 'INTERMEDIATE_CATCH_EVENT', 'RECEIVE_TASK')} ORDER BY 3`;

interface OfInstance {
  readonly all: readonly Arrival[];
  readonly byReceiver: ReadonlyMap<number, Arrival>;
}

export class Arrivals {
  readonly #known = new Map<number, OfInstance>();

  constructor(private readonly database: Database) {}

  at(instance: number, elementInstance: number | null | undefined): Arrival | undefined {
    return this.#of(instance).byReceiver.get(elementInstance ?? 0);
  }

  lastMessageBefore(instance: number, messageName: string, position: number): Arrival | undefined {
    return this.#of(instance).all.findLast(
      (each) => each.correlation !== null && each.name === messageName && each.position < position,
    );
  }

  #of(instance: number): OfInstance {
    return this.#known.getOrInsertComputed(instance, () => {
      const all = this.database.prepare<Arrival>(ARRIVALS).all(instance);
      const receivers = all.length === 0 ? [] : this.database.prepare<Receiver>(RECEIVERS).all(instance);
      return { all, byReceiver: paired(all, receivers) };
    });
  }
}

interface Receiver {
  readonly key: number;
  readonly since: number;
  readonly elementId: string;
}

/**
 * Matches each message or signal that has arrived with the element instance that received it. Some receivers are activated only
 * after the arrival: boundary events, start events, and events after an event-based gateway. For each such element, its instances
 * and its arrivals are paired in chronological order.
 */
function paired(arrivals: readonly Arrival[], receivers: readonly Receiver[]): ReadonlyMap<number, Arrival> {
  const elementIds = new Map(receivers.map(({ key, elementId }) => [key, elementId]));
  const pairs = new Map<number, Arrival>();
  const waiting = new Map<string, Arrival[]>();
  let next = 0;
  const admitUpTo = (position: number) => {
    for (let each = arrivals[next]; each !== undefined && each.position < position; each = arrivals[++next]) {
      const { scope, elementId, ms } = each;
      const queue = waiting.get(elementId);
      if (scope !== null && elementIds.get(scope) === elementId) pairs.set(scope, each);
      else if (queue?.[0]?.ms === ms) queue.push(each);
      // A message or signal with a later timestamp replaces those that are still queued for this element. The element never
      // received the queued ones, because it was interrupted.
      else waiting.set(elementId, [each]);
    }
  };
  for (const { key, since, elementId } of receivers) {
    admitUpTo(since);
    const arrival = waiting.get(elementId)?.shift();
    if (arrival !== undefined) pairs.set(key, arrival);
  }
  admitUpTo(Infinity);
  return pairs;
}
