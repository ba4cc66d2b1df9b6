/** The notifications that have not yet reached all their recipients. It is stored in the exporter's metadata. */
import { backoffMs } from '@grevy/protocol/backoff';
import { DEFERRAL_BACKOFF, MAX_OUTBOX_LENGTH } from '../limits.js';

export interface OutboxEntry<Event> {
  readonly event: Event;
  /** The recipients who still wait for the notification. Undefined before the first attempt. */
  remaining?: readonly string[];
}

interface Deferral {
  readonly attempts: number;
  /** The monotonic time until which the entry is deferred. */
  readonly untilMs: number;
}

export class Outbox<Event> {
  #entries: OutboxEntry<Event>[];
  /** The deferral of each entry. Deferrals are not stored, so a new leader tries every entry at once. */
  readonly #deferrals = new WeakMap<OutboxEntry<Event>, Deferral>();

  constructor(
    entries: readonly OutboxEntry<Event>[],
    private readonly idOf: (event: Event) => string,
  ) {
    this.#entries = [...entries];
  }

  get entries(): readonly OutboxEntry<Event>[] {
    return this.#entries;
  }

  get isFull(): boolean {
    return this.freeLength <= 0;
  }

  get freeLength(): number {
    return MAX_OUTBOX_LENGTH - JSON.stringify(this.#entries).length;
  }

  /** Adds an event unless it is already in the outbox. Returns the number of characters by which the outbox's JSON has grown. */
  add(event: Event): number {
    const id = this.idOf(event);
    if (this.#entries.some((entry) => this.idOf(entry.event) === id)) return 0;
    const separatorLength = this.#entries.push({ event }) > 1 ? 1 : 0;
    return JSON.stringify({ event }).length + separatorLength;
  }

  /** The oldest entry that is not deferred. */
  next(monotonicMs: number): OutboxEntry<Event> | undefined {
    return this.#entries.find((entry) => (this.#deferrals.get(entry)?.untilMs ?? -Infinity) <= monotonicMs);
  }

  /** Postpones the entry's next attempt, and returns how often the entry has been deferred. */
  defer(entry: OutboxEntry<Event>, monotonicMs: number): number {
    const attempts = (this.#deferrals.get(entry)?.attempts ?? 0) + 1;
    const delayMs = backoffMs(attempts - 1, DEFERRAL_BACKOFF.firstMs, DEFERRAL_BACKOFF.maxMs);
    this.#deferrals.set(entry, { attempts, untilMs: monotonicMs + delayMs });
    return attempts;
  }

  remove(entry: OutboxEntry<Event>): void {
    this.#entries = this.#entries.filter((each) => each !== entry);
  }
}
