/**
 * A memory budget that its users, called owners, share fairly (ADR 273). No owner may hold more than remains free. The first
 * owner can thus get half of the budget, and the next one half of the rest.
 * An owner's small and large reservations count separately. Several programs may use the same owner, and the large requests of
 * one program should not block the small requests of another.
 */
import { MAX_SMALL_RESERVATION_BYTES } from '../limits.js';

/** The share of the memory budget that one request holds. It starts empty. */
export interface Reservation {
  /** Reserves more bytes. Returns false, and releases the reservation, if the owner may not hold that much more. */
  grow(bytes: number): boolean;
  /** Frees the reserved bytes, after which the reservation cannot grow again. Further calls do nothing. */
  release(): void;
}

export class FairBudget {
  readonly #heldByShare = new Map<string, number>();
  #held = 0;

  constructor(private readonly maxBytes: number) {}

  reserve(owner: readonly string[]): Reservation {
    let [share, held, isReleased] = ['', 0, false];
    const release = (): void => {
      if (!isReleased && held > 0) this.#count(share, -held);
      isReleased = true;
    };
    const grow = (bytes: number): boolean => {
      if (isReleased) return false;
      release();
      held += bytes;
      share = `${held <= MAX_SMALL_RESERVATION_BYTES} ${owner.join(' ')}`;
      // A reservation counts as at most half the budget. Otherwise, a request of a permitted size could never succeed on a server
      // with a small heap, even if it were the only request.
      held = Math.min(held, Math.floor(this.maxBytes / 2));
      isReleased = (this.#heldByShare.get(share) ?? 0) + held > this.maxBytes - this.#held;
      if (!isReleased) this.#count(share, held);
      return !isReleased;
    };
    return { grow, release };
  }

  #count(share: string, bytes: number): void {
    const held = (this.#heldByShare.get(share) ?? 0) + bytes;
    if (held === 0) this.#heldByShare.delete(share);
    else this.#heldByShare.set(share, held);
    this.#held += bytes;
  }
}
