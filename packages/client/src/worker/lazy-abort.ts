/**
 * An abort whose signal exists once somebody reads it. Most handlers of jobs never do, and a signal that is made and
 * aborted costs as much as a call in the same process.
 */
export class LazyAbort {
  #controller: AbortController | undefined;
  #abort: { readonly reason: unknown } | undefined;

  get aborted(): boolean {
    return this.#abort !== undefined;
  }

  get signal(): AbortSignal {
    if (this.#controller === undefined) {
      this.#controller = new AbortController();
      if (this.#abort !== undefined) this.#controller.abort(this.#abort.reason);
    }
    return this.#controller.signal;
  }

  /** Only the first reason counts. */
  abort(reason?: unknown): void {
    if (this.#abort !== undefined) return;
    this.#abort = { reason };
    this.#controller?.abort(reason);
  }
}
