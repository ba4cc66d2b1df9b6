/**
 * Queues the outgoing items of one side of a remote bus, and sends them in packets by kind when the event loop's turn ends. While
 * the other side is busy, the outbox may wait for more items (ADR 26).
 * Invariant: kinds are sent in the order in which their queues were created. So a request always arrives before the notification
 * that its sender no longer waits for it.
 */
import type { BatchWriter } from '../codec/batch-writer.js';
import type { Runtime, Timer } from '../runtime.js';
import type { Channel } from './channel.js';
import { packetsOf, type PacketKind } from './packet.js';

export interface OutgoingQueue<T> {
  /** The number of items that have not been sent yet. */
  readonly length: number;
  push(item: T): void;
  /** Removes and returns the unsent items, which will then never be sent. */
  takeUnsent(): readonly T[];
}

export interface Gathering {
  /** Returns how long the queued items may wait for more items. 0 means that they are sent now. */
  lingerMs(): number;
  readonly runtime: Pick<Runtime, 'after'>;
}

export class Outbox {
  readonly #flushes: (() => void)[] = [];
  #isFlushScheduled = false;
  /** The timer that runs while queued items wait for more items. */
  #lingerTimer: Timer | undefined;
  #isClosed = false;
  #sends = 0;

  constructor(
    private readonly channel: Channel,
    private readonly runtime: Pick<Runtime, 'defer'>,
    private readonly gathering?: Gathering,
  ) {}

  /**
   * Creates the queue for one kind of packet.
   * @param refused is called for each item that cannot be encoded
   */
  queue<T>(
    kind: PacketKind,
    write: (writer: BatchWriter, item: T, index: number) => void,
    refused: (item: T, error: unknown) => void = () => undefined,
  ): OutgoingQueue<T> {
    let items: T[] = [];
    const take = (): readonly T[] => {
      const taken = items;
      items = [];
      return taken;
    };
    this.#flushes.push(() => {
      if (items.length === 0) return;
      for (const packet of packetsOf(kind, take(), write, refused)) {
        this.channel.send(packet);
        this.#sends += 1;
      }
    });
    return {
      get length() {
        return items.length;
      },
      push: (item) => {
        if (this.#isClosed) return;
        items.push(item);
        this.#scheduleFlush();
      },
      takeUnsent: take,
    };
  }

  /** Closes the outbox after the other side has disconnected. It then neither sends nor accepts items. */
  close(): void {
    this.#isClosed = true;
    this.#lingerTimer?.cancel();
  }

  /**
   * The number of packets sent so far. An item that is queued now will be sent in the packet with this zero-based number, or in a
   * later one.
   */
  get sends(): number {
    return this.#sends;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Sends the queued items immediately instead of at the end of the event loop's turn. */
  flush(): void {
    if (this.#isClosed) return;
    this.#lingerTimer?.cancel();
    this.#lingerTimer = undefined;
    for (const flush of this.#flushes) flush();
  }

  /** Checks again whether the waiting items should be sent. It is called when the other side's load has dropped. */
  reconsider(): void {
    if (this.#lingerTimer !== undefined) this.#scheduleFlush();
  }

  #scheduleFlush(): void {
    if (this.#isFlushScheduled) return;
    this.#isFlushScheduled = true;
    this.runtime.defer(() => {
      this.#isFlushScheduled = false;
      const lingerMs = this.gathering?.lingerMs() ?? 0;
      if (lingerMs === 0) this.flush();
      else this.#lingerTimer ??= this.gathering?.runtime.after(lingerMs, () => this.flush());
    });
  }
}
