/**
 * Represents one attempt of a call to a gateway in the same process. It holds the call's headers, and ends the attempt at its
 * deadline or when its signal aborts.
 */
import type { LocalCall, Runtime } from '@grevy/protocol';
import { GatewayError } from '../gateway-error.js';
import type { Attempt } from '../transport.js';

export class LocalAttempt implements LocalCall {
  #isCancelled = false;
  #listeners: (() => void)[] = [];
  #timer: ReturnType<Runtime['after']> | undefined;

  /**
   * Creates an attempt, which starts with `begin`.
   * @param onCut receives the error if the deadline or the signal ends the attempt before `end` is called
   */
  constructor(
    private readonly name: string,
    private readonly attempt: Attempt,
    private readonly runtime: Runtime,
    private readonly onCut: (error: GatewayError) => void,
  ) {}

  /** Starts watching the signal and the deadline. Returns false if the signal is already aborted. */
  begin(): boolean {
    const { signal, timeoutMs } = this.attempt;
    if (signal?.aborted === true) {
      this.#cancel();
      return false;
    }
    signal?.addEventListener('abort', this.#cancel, { once: true });
    if (timeoutMs !== undefined) {
      this.#timer = this.runtime.after(timeoutMs, () => this.#exceeded(timeoutMs));
    }
    return true;
  }

  get cancelled(): boolean {
    return this.#isCancelled;
  }

  header(name: string): string | undefined {
    return this.attempt.headers.get(name);
  }

  onCancelled(listener: () => void): void {
    if (this.#isCancelled) listener();
    else this.#listeners.push(listener);
  }

  /** Stops watching the deadline and the signal, because the call has finished. */
  end(): void {
    this.#timer?.cancel();
    this.attempt.signal?.removeEventListener('abort', this.#cancel);
  }

  /** Marks the attempt as cancelled and notifies the gateway. */
  leave(): void {
    if (this.#isCancelled) return;
    this.#isCancelled = true;
    this.end();
    for (const listener of this.#listeners.splice(0)) listener();
  }

  readonly #cancel = (): void => {
    this.leave();
    this.onCut(new GatewayError(this.name, 'CANCELLED', 'Call cancelled'));
  };

  #exceeded(timeoutMs: number): void {
    this.leave();
    this.onCut(new GatewayError(this.name, 'DEADLINE_EXCEEDED', `Deadline exceeded after ${timeoutMs} ms`));
  }
}
