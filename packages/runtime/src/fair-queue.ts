/**
 * A queue in which owners take turns, so that one owner with many items delays another by one item at most. An owner is a path,
 * such as a tenant and a user: the tenants take turns, and so do the users of each tenant.
 */

export class FairQueue<Item> {
  /** The items that were added without an owner. Items with an owner are in the nested queues of `#byOwner`. */
  readonly #items: Item[] = [];
  /** The queue of each owner, in the order of their turns. */
  readonly #byOwner = new Map<string, FairQueue<Item>>();
  #size = 0;
  #lastServed: string | undefined;

  get size(): number {
    return this.#size;
  }

  sizeOf([owner, ...rest]: readonly string[]): number {
    return owner === undefined ? this.#size : (this.#byOwner.get(owner)?.sizeOf(rest) ?? 0);
  }

  add([owner, ...rest]: readonly string[], item: Item): void {
    this.#size++;
    if (owner === undefined) this.#items.push(item);
    else {
      const queue = this.#byOwner.get(owner) ?? new FairQueue<Item>();
      this.#byOwner.set(owner, queue);
      queue.add(rest, item);
    }
  }

  /** Removes and returns the next item, or undefined if the queue is empty. */
  take(): Item | undefined {
    if (this.#size === 0) return undefined;
    this.#size--;
    // The owner that was served last moves to the end now, not when it was served. Owners that have arrived in between therefore
    // come before it.
    if (this.#lastServed !== undefined) this.#moveToEnd(this.#lastServed);
    for (const [owner, queue] of this.#byOwner) {
      this.#lastServed = owner;
      return queue.take();
    }
    return this.#items.shift();
  }

  #moveToEnd(owner: string): void {
    const queue = this.#byOwner.get(owner);
    if (queue === undefined) return;
    this.#byOwner.delete(owner);
    // An owner's empty queue is dropped only here, at the next turn, and not when its last item is taken. New items may arrive in
    // between. The queue must then still know which sub-owner, such as a user of the tenant, it served last.
    if (queue.size > 0) this.#byOwner.set(owner, queue);
  }
}
