/**
 * Sends numbered change events to subscribed clients. The first change is sent at once, and later changes are batched. A client
 * may put its last event number in a request, and then accepts any response that was cached after that event (`ResponseCache`).
 * If that response is outdated, the client receives another event and can reload.
 */
import type { Change } from '@grevy/api';
import { ANY_CHANGE, type ReadModel } from '@grevy/read-model';
import type { Runtime, Timer } from '@grevy/protocol';
import type { EventSink } from './response.js';
import { EVENT_PAUSE_MS, EVENT_SILENCE_MS, MAX_KEYS_OF_EVENT, MAX_UNREAD_EVENT_BYTES } from './limits.js';

/** The header in which a client sends the number of the last event that it has received. */
export const EVENT_HEADER = 'grevy-event';

interface Listener {
  readonly sink: EventSink;
  /** Whether the caller may see everything. Other callers are only notified that something has changed. */
  readonly seesEverything: boolean;
  /** Whether the listener has missed changes. This is true for a new listener. */
  isBehind: boolean;
}

const ANYTHING = JSON.stringify(ANY_CHANGE);

export class ChangeNotifications {
  /** Distinguishes this server from other servers, because each numbers its own events. */
  readonly #name: string;
  #lastEvent = 0;
  #notifiedMs = -Infinity;
  readonly #listeners = new Set<Listener>();
  readonly #processInstanceKeys = new Set<string>();
  readonly #processDefinitionKeys = new Set<string>();
  #hasAllDefinitions = true;
  #isIncomplete = false;
  #hasChanges = false;
  #next: Timer | undefined;
  #stopListening: (() => void) | undefined;

  constructor(
    private readonly readModel: Pick<ReadModel, 'onChange'>,
    private readonly runtime: Runtime,
  ) {
    this.#name = runtime.random().toString(36).slice(2, 10);
  }

  /** The number of the last event. */
  get lastEvent(): number {
    return this.#lastEvent;
  }

  /** Returns the event number in a request's header, or undefined if the header is missing or comes from another server. */
  heardBy(header: string | readonly string[] | undefined): number | undefined {
    const [name, number] = String(header ?? '').split(':');
    return name === this.#name && /^\d{1,15}$/.test(number ?? '') ? Number(number) : undefined;
  }

  /** Subscribes the sink to change events, and returns a function that unsubscribes it. */
  tell(sink: EventSink, seesEverything: boolean): () => void {
    this.#stopListening ??= this.readModel.onChange((change) => this.#note(change));
    const listener = { sink, seesEverything, isBehind: true };
    this.#listeners.add(listener);
    this.#tellAll();
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size > 0) return;
      this.#stopListening?.();
      this.#stopListening = undefined;
      this.#next?.cancel();
      this.#next = undefined;
    };
  }

  #note(change: Change): void {
    for (const key of change.processInstanceKeys) this.#processInstanceKeys.add(key);
    for (const key of change.processDefinitionKeys) this.#processDefinitionKeys.add(key);
    const count = this.#processInstanceKeys.size + this.#processDefinitionKeys.size;
    if (!change.hasAllDefinitions || this.#processDefinitionKeys.size > MAX_KEYS_OF_EVENT)
      this.#hasAllDefinitions = false;
    if (change.isIncomplete || count > MAX_KEYS_OF_EVENT) this.#isIncomplete = true;
    if (this.#hasChanges) return;
    this.#hasChanges = true;
    this.#plan(this.#notifiedMs + EVENT_PAUSE_MS - this.runtime.monotonicMs());
  }

  #plan(delayMs: number): void {
    this.#next?.cancel();
    this.#next = this.runtime.after(Math.max(0, delayMs), () => this.#tellAll());
  }

  #tellAll(): void {
    const notifications = this.#hasChanges ? this.#taken() : undefined;
    this.#lastEvent += 1;
    this.#notifiedMs = this.runtime.monotonicMs();
    const id = `${this.#name}:${this.#lastEvent}`;
    for (const listener of this.#listeners) {
      const { sink, seesEverything, isBehind } = listener;
      if (notifications === undefined && !isBehind) {
        sink.keepOpen();
      } else if (sink.unreadBytes > MAX_UNREAD_EVENT_BYTES) {
        listener.isBehind = true;
      } else {
        sink.send({
          id,
          name: 'change',
          data: isBehind || !seesEverything ? ANYTHING : (notifications ?? ANYTHING),
        });
        listener.isBehind = false;
      }
    }
    const isAnyBehind = [...this.#listeners].some(({ isBehind }) => isBehind);
    this.#plan(isAnyBehind ? EVENT_PAUSE_MS : EVENT_SILENCE_MS);
  }

  #taken(): string {
    const notifications =
      this.#isIncomplete && !this.#hasAllDefinitions
        ? ANYTHING
        : JSON.stringify({
            // An incomplete list of keys would be useless to clients, so none is sent.
            processInstanceKeys: this.#isIncomplete ? [] : [...this.#processInstanceKeys],
            processDefinitionKeys: [...this.#processDefinitionKeys],
            hasAllDefinitions: this.#hasAllDefinitions,
            isIncomplete: this.#isIncomplete,
          });
    this.#processInstanceKeys.clear();
    this.#processDefinitionKeys.clear();
    this.#hasAllDefinitions = true;
    this.#isIncomplete = false;
    this.#hasChanges = false;
    return notifications;
  }
}
