/** Limits the total memory that the requests of all connections may hold. */
export class ByteBudget {
  #held = 0;

  constructor(readonly maxBytes: number) {}

  /** Counts the bytes until they are freed. Returns false, and counts nothing, if they would exceed the budget. */
  hold(bytes: number): boolean {
    if (this.#held + bytes > this.maxBytes) return false;
    this.#held += bytes;
    return true;
  }

  free(bytes: number): void {
    this.#held -= bytes;
  }
}
