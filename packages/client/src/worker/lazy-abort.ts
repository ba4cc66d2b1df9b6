/**
 * An `AbortController` that creates its signal on first access. Most job handlers never read the signal, and creating and
 * aborting one costs as much as an in-process call.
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

  /** Aborts the signal. If it is called several times, the first reason is kept. */
  abort(reason?: unknown): void {
    if (this.#abort !== undefined) return;
    this.#abort = { reason };
    this.#controller?.abort(reason);
  }
}
