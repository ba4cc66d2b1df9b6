/** A queue in which callers take turns, so that one caller with many items delays another by one item at most. */

export class FairQueue<Item> {
  /** The caller whose turn is next comes first. */
  readonly #byCaller = new Map<string, Item[]>();
  #size = 0;
  #lastServed: string | undefined;

  get size(): number {
    return this.#size;
  }

  sizeOf(caller: string): number {
    return this.#byCaller.get(caller)?.length ?? 0;
  }

  add(caller: string, item: Item): void {
    const items = this.#byCaller.get(caller);
    if (items === undefined) this.#byCaller.set(caller, [item]);
    else items.push(item);
    this.#size++;
  }

  /** Undefined if the queue is empty. */
  take(): Item | undefined {
    // Only now, so that those who arrived while the last item was served come before its caller.
    if (this.#lastServed !== undefined) this.#moveToEnd(this.#lastServed);
    for (const [caller, items] of this.#byCaller) {
      if (items.length === 1) this.#byCaller.delete(caller);
      this.#lastServed = caller;
      this.#size--;
      return items.shift();
    }
    return undefined;
  }

  #moveToEnd(caller: string): void {
    const items = this.#byCaller.get(caller);
    if (items === undefined) return;
    this.#byCaller.delete(caller);
    this.#byCaller.set(caller, items);
  }
}
