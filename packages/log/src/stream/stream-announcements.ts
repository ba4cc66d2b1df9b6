/**
 * Announces new entries to the readers of one log, such as the replica and its exporters. They share one subscription to the
 * stream. A leader needs no subscription, because its writer has every entry already.
 *
 * An announcement may get lost, also when the source changes. Readers then fetch the entry from the stream.
 */
import type { EntryStream, StreamEntry } from '../entry-stream.js';
import type { LogWriter } from '../partition-log.js';

export class StreamAnnouncements {
  readonly #listeners = new Set<(entry: StreamEntry) => void>();
  #writer: LogWriter | undefined;
  #unsubscribe: (() => void) | undefined;

  constructor(private readonly stream: Pick<EntryStream, 'onTail'>) {}

  /** Calls the listener with each announced entry, and returns a function that unsubscribes. */
  listen(listener: (entry: StreamEntry) => void): () => void {
    this.#listeners.add(listener);
    this.#updateSubscription();
    return () => {
      this.#listeners.delete(listener);
      this.#updateSubscription();
    };
  }

  /** Notifies the listeners of an entry, which must be durable. */
  announce(entry: StreamEntry): void {
    for (const listener of this.#listeners) listener(entry);
  }

  /**
   * Notes that a writer has started. From then on, the writer announces new entries, and the stream's subscription is not needed.
   */
  writerStarted(writer: LogWriter): void {
    this.#writer = writer;
    this.#updateSubscription();
  }

  writerEnded(writer: LogWriter): void {
    if (this.#writer === writer) this.#writer = undefined;
    this.#updateSubscription();
  }

  #updateSubscription(): void {
    if (this.#listeners.size > 0 && this.#writer === undefined) {
      this.#unsubscribe ??= this.stream.onTail((entry) => this.announce(entry));
    } else {
      this.#unsubscribe?.();
      this.#unsubscribe = undefined;
    }
  }
}
