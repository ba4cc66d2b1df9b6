/**
 * Limits the heap that open requests take for their objects and headers, across all connections. Even a request without a body
 * costs kilobytes, so limiting bodies is not enough.
 * When the budget is full, the oldest requests that wait for their client are evicted: incomplete requests, and rejected ones
 * whose response is unread. Requests that the server has begun to serve stay. So a flood from unauthenticated clients mostly
 * evicts its own requests.
 */
import { ByteBudget } from './byte-budget.js';
import { bytesOfHeap } from './heap-size.js';

/** The share of the budget that one request holds. It starts as evictable. */
export interface RequestSlot {
  /** Protects the request from eviction while the server works on it. */
  protect(): void;
  /** Makes the request evictable again, because it is waiting for its client. */
  expose(): void;
  /** Frees the slot when the request is over. Further calls do nothing. */
  release(): void;
}

export class RequestSlots {
  readonly #budget: ByteBudget;
  readonly #evictable = new SlotQueue();

  constructor(readonly maxBytes: number) {
    this.#budget = new ByteBudget(maxBytes);
  }

  /** Creates slots whose budget is a share of this thread's heap limit, from 0 to 1. */
  static ofHeap(share: number): RequestSlots {
    return new RequestSlots(bytesOfHeap(share));
  }

  /**
   * Reserves memory for a request, and evicts older requests if the budget is full.
   * @param evict is called to end this request if it is evicted later
   * @returns undefined if the budget is full and no request can be evicted
   */
  take(bytes: number, evict: () => void): RequestSlot | undefined {
    while (!this.#budget.hold(bytes)) {
      const { oldest } = this.#evictable;
      if (oldest === undefined) return undefined;
      oldest.release();
      oldest.evict();
    }
    const slot = new Slot(bytes, evict, this.#budget, this.#evictable);
    slot.expose();
    return slot;
  }
}

class Slot implements RequestSlot {
  older: Slot | undefined;
  newer: Slot | undefined;
  #state: 'protected' | 'evictable' | 'released' = 'protected';

  constructor(
    private readonly bytes: number,
    readonly evict: () => void,
    private readonly budget: ByteBudget,
    private readonly evictable: SlotQueue,
  ) {}

  protect(): void {
    if (this.#state !== 'evictable') return;
    this.#state = 'protected';
    this.evictable.remove(this);
  }

  expose(): void {
    if (this.#state !== 'protected') return;
    this.#state = 'evictable';
    this.evictable.append(this);
  }

  release(): void {
    if (this.#state === 'released') return;
    this.protect();
    this.#state = 'released';
    this.budget.free(this.bytes);
  }
}

/**
 * A queue of slots as a linked list. A `Set` is avoided because its old hash tables keep finished requests alive for a long time.
 */
class SlotQueue {
  oldest: Slot | undefined;
  #newest: Slot | undefined;

  append(slot: Slot): void {
    slot.older = this.#newest;
    if (this.#newest === undefined) this.oldest = slot;
    else this.#newest.newer = slot;
    this.#newest = slot;
  }

  remove(slot: Slot): void {
    const { older, newer } = slot;
    if (older === undefined) this.oldest = newer;
    else older.newer = newer;
    if (newer === undefined) this.#newest = older;
    else newer.older = older;
    slot.older = undefined;
    slot.newer = undefined;
  }
}
