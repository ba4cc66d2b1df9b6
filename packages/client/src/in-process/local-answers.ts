/** Queues the responses of an in-process stream between the gateway and the loop that reads them. */
import type { CallFailure, LocalStream, Runtime } from '@grevy/protocol';
import type { GatewayError } from '../gateway-error.js';
import { MAX_UNREAD_ANSWERS } from '../limits.js';
import type { Attempt } from '../transport.js';
import { LocalAttempt } from './local-attempt.js';

export class LocalAnswers implements LocalStream {
  readonly #attempt: LocalAttempt;
  readonly #unread: object[] = [];
  #ended: { readonly error: GatewayError | undefined } | undefined;
  #wake: (() => void) | undefined;

  constructor(
    name: string,
    attempt: Attempt,
    runtime: Runtime,
    private readonly errorOf: (failure: CallFailure) => GatewayError,
  ) {
    this.#attempt = new LocalAttempt(name, attempt, runtime, (error) => this.#endWith(error));
  }

  /** Starts the attempt. Returns false if its signal is already aborted. */
  begin(): boolean {
    return this.#attempt.begin();
  }

  get cancelled(): boolean {
    return this.#attempt.cancelled;
  }

  get isFull(): boolean {
    return this.#unread.length >= MAX_UNREAD_ANSWERS;
  }

  header(name: string): string | undefined {
    return this.#attempt.header(name);
  }

  onCancelled(listener: () => void): void {
    this.#attempt.onCancelled(listener);
  }

  send(answer: object): void {
    if (this.cancelled || this.#ended !== undefined) return;
    this.#unread.push(answer);
    this.#wakeReader();
  }

  end(): void {
    this.#endWith(undefined);
  }

  fail(failure: CallFailure): void {
    this.#endWith(this.errorOf(failure));
  }

  /** Cancels the stream when its reader leaves, unless the gateway has already ended it. */
  leave(): void {
    if (this.#ended === undefined) this.#attempt.leave();
  }

  /**
   * Yields the stream's responses in order.
   * @throws the GatewayError that ended the stream, after all responses have been read
   */
  async *read(): AsyncGenerator<object, void, undefined> {
    for (;;) {
      const answer = this.#unread.shift();
      if (answer !== undefined) {
        yield answer;
      } else if (this.#ended !== undefined) {
        if (this.#ended.error !== undefined) throw this.#ended.error;
        return;
      } else {
        await new Promise<void>((resolve) => (this.#wake = resolve));
      }
    }
  }

  #endWith(error: GatewayError | undefined): void {
    if (this.#ended !== undefined) return;
    this.#ended = { error };
    this.#attempt.end();
    this.#wakeReader();
  }

  #wakeReader(): void {
    this.#wake?.();
    this.#wake = undefined;
  }
}
