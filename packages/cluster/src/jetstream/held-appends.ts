/** Lets appends pass, or holds them back for a moment. They leave in the order in which they came. */
export class HeldAppends {
  /** Undefined while they pass. */
  #held: (() => void)[] | undefined;
  #onTheWay = 0;
  #whenNoneIs: (() => void) | undefined;

  /** @param send never rejects */
  pass<Outcome>(send: () => Promise<Outcome>): Promise<Outcome> {
    const held = this.#held;
    if (held === undefined) return this.#send(send);
    return new Promise((resolve) => held.push(() => resolve(this.#send(send))));
  }

  /** Does `work` while no append is on its way. Does nothing while they are held already. */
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
