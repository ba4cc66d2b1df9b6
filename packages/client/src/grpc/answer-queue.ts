/**
 * Queues the responses of a stream between the connection and the loop that reads them.
 *
 * Invariant: while responses are queued, no further chunk is read from the connection. A full worker therefore stalls its stream,
 * and the gateway soon pushes to other workers.
 */
import type { AnswerSink } from './grpc-call.js';

/** The call that supplies the queue with responses. */
export interface AnswerSource {
  pause(): void;
  resume(): void;
}

export class AnswerQueue implements AnswerSink {
  #answers: Buffer[] = [];
  #end: { readonly error: Error | undefined } | undefined;
  #wake: (() => void) | undefined;
  #source: AnswerSource | undefined;
  #isPaused = false;

  message(bytes: Buffer): void {
    this.#answers.push(bytes);
    if (this.#wake === undefined && !this.#isPaused) {
      this.#isPaused = true;
      this.#source?.pause();
    }
    this.#wakeReader();
  }

  end(error: Error | undefined): void {
    this.#end = { error };
    this.#wakeReader();
  }

  /**
   * Yields the stream's responses in order.
   * @throws the error that ended the stream, after all responses have been read
   */
  async *read(source: AnswerSource): AsyncGenerator<Buffer, void, undefined> {
    this.#source = source;
    for (;;) {
      const answers = this.#answers;
      this.#answers = [];
      yield* answers;
      if (this.#answers.length > 0) continue;
      if (this.#end !== undefined) {
        if (this.#end.error !== undefined) throw this.#end.error;
        return;
      }
      const news = new Promise<void>((resolve) => (this.#wake = resolve));
      if (this.#isPaused) {
        this.#isPaused = false;
        source.resume();
      }
      await news;
    }
  }

  #wakeReader(): void {
    this.#wake?.();
    this.#wake = undefined;
  }
}
