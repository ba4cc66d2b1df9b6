/**
 * Queues the user task events that the notification exporter has received but not yet acknowledged. The log retains their records
 * until then.
 */
import { MAX_QUEUED_RECORDS } from '../limits.js';
import type { TaskEvent } from '../tasks/task-event.js';

type EventsOfRecord = readonly [TaskEvent, ...TaskEvent[]];

export class EventQueue {
  readonly #records: EventsOfRecord[] = [];
  #lastPosition = -1;

  get length(): number {
    return this.#records.length;
  }

  get isFull(): boolean {
    return this.#records.length >= MAX_QUEUED_RECORDS;
  }

  get oldest(): TaskEvent | undefined {
    return this.#records[0]?.[0];
  }

  get eventsOfOldest(): readonly TaskEvent[] {
    return this.#records[0] ?? [];
  }

  /** The log position up to which all events have been taken from the queue, so that the exporter can acknowledge it. */
  get takenPosition(): number {
    const { oldest } = this;
    return oldest === undefined ? this.#lastPosition : oldest.position - 1;
  }

  push(position: number, [first, ...others]: readonly TaskEvent[]): void {
    this.#lastPosition = position;
    if (first !== undefined) this.#records.push([first, ...others]);
  }

  /** Removes the oldest record from the queue and returns its events. */
  shift(): readonly TaskEvent[] {
    return this.#records.shift() ?? [];
  }
}
