/** Sends appends at once, or holds them back temporarily. Held appends are sent in their original order. */
export class HeldAppends {
  /** The log appends that are being held back. It is undefined while appends are sent immediately. */
  #held: (() => void)[] | undefined;
  #onTheWay = 0;
  #whenNoneIs: (() => void) | undefined;

  /**
   * Sends an append now, or after the current hold has ended.
   * @param send sends the append, and must never reject
   */
  pass<Outcome>(send: () => Promise<Outcome>): Promise<Outcome> {
    const held = this.#held;
    if (held === undefined) return this.#send(send);
    return new Promise((resolve) => held.push(() => resolve(this.#send(send))));
  }

  /** Holds new appends, and runs `work` once no append is in flight. Does nothing if appends are already being held. */
  async during(work: () => Promise<void>): Promise<void> {
    if (this.#held !== undefined) return;
    const held: (() => void)[] = [];
    this.#held = held;
    try {
      if (this.#onTheWay > 0) await new Promise<void>((resolve) => (this.#whenNoneIs = resolve));
      await work();
    } finally {
      this.#held = undefined;
      for (const send of held) send();
    }
  }

  async #send<Outcome>(send: () => Promise<Outcome>): Promise<Outcome> {
    this.#onTheWay += 1;
    const outcome = await send();
    this.#onTheWay -= 1;
    if (this.#onTheWay === 0) this.#whenNoneIs?.();
    return outcome;
  }
}
