/**
 * The commands on their way to the engine. A command is first queued to be written to the log, and then queued to be processed.
 */
import type { AnyRecord, CommandSequence, Delivery, RequestTag, Sender } from '@grevy/protocol';
import type { Chain, DueCommand, RequestId } from '@grevy/engine';

/** A command that gets no response, because it comes from the broker itself or from another partition. */
export type ReceivedCommand = DueCommand & { readonly delivery?: Delivery | undefined };

/** A command that has no position yet. */
export interface IncomingCommand {
  readonly command: DueCommand;
  readonly authorizedTenants: readonly string[];
  readonly requestId: RequestId | undefined;
  readonly operationReference?: bigint | undefined;
  readonly sender?: Sender | undefined;
  readonly tag?: RequestTag | undefined;
  /** Set only for a command that comes from the outbox of another partition. */
  readonly sequence?: CommandSequence | undefined;
}

/** A command of the log that is still to be processed. */
export interface LoggedCommand {
  readonly record: AnyRecord;
  readonly chain: Chain;
  /**
   * Whether the command keeps its place in a large chain of follow-up commands, unless that chain is also demanding
   * (`Chain.isDemanding`). This applies to a command that comes directly from a request, because later requests may rely on its
   * effect (ADR 266).
   */
  readonly keepsPlace: boolean;
  readonly requestId?: RequestId | undefined;
  /**
   * The monotonic time at which this leader wrote the command to the log. It is undefined for a command that was already on the
   * log when the leader replayed it.
   */
  readonly loggedMs?: number;
}

/** A first-in-first-out queue that removes its first item without moving the rest. It keeps no references to removed items. */
export class Fifo<T> {
  #items: (T | undefined)[] = [];
  #head = 0;

  get length(): number {
    return this.#items.length - this.#head;
  }

  /** The item that `shift` would return. */
  get first(): T | undefined {
    return this.#items[this.#head];
  }

  get last(): T | undefined {
    return this.#items.at(-1);
  }

  push(item: T): void {
    this.#items.push(item);
  }

  replaceLast(item: T): void {
    this.#items[this.#items.length - 1] = item;
  }

  shift(): T | undefined {
    const item = this.#items[this.#head];
    if (item === undefined) return undefined;
    // The slot is cleared, because an item that stayed reachable would survive the young generation and be copied by the garbage
    // collector.
    this.#items[this.#head] = undefined;
    this.#head += 1;
    if (this.#head === this.#items.length) this.clear();
    else if (this.#head > 1024 && this.#head * 2 > this.#items.length) {
      this.#items = this.#items.slice(this.#head);
      this.#head = 0;
    }
    return item;
  }

  clear(): void {
    this.#items = [];
    this.#head = 0;
  }

  *[Symbol.iterator](): Generator<T> {
    for (let i = this.#head; i < this.#items.length; i += 1) {
      const item = this.#items[i];
      if (item !== undefined) yield item;
    }
  }
}
