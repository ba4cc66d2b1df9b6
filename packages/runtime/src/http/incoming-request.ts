/** One HTTP/1 request, whose body is read only on demand. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { MAX_DISCARDED_BODY_BYTES } from '../limits.js';
import { ByteAccumulator, type ByteBudget, compacted, holdBack, type RequestSlot } from '../memory/index.js';

/** The error for a rejected body. Either the body itself is `too-large`, or all bodies together are `over-budget`. */
export class BodyRejection extends Error {
  override readonly name = 'BodyRejection';

  constructor(readonly reason: 'too-large' | 'over-budget') {
    super(`The request body was rejected: ${reason}`);
  }
}

export class IncomingRequest {
  /** Is called when the response has been sent, or the connection has ended. */
  onEnd: (() => void) | undefined;
  /** Lets the held-back body flow again. It is undefined for a request without a body. */
  readonly #releaseBody: (() => void) | undefined;
  /** A body that arrived in one chunk and has not been read yet. It bypasses the request's stream. */
  #wholeBody: Buffer | undefined;
  #heldBytes = 0;
  /** Whether the first bytes of the body exceeded the memory budget for requests. The whole body is then discarded. */
  #isOverBudget = false;

  /**
   * Wraps a request, and holds its body back until a handler reads it.
   * @param awaitsContinue whether the client sends its body only after `100 Continue`
   */
  constructor(
    readonly request: IncomingMessage,
    readonly response: ServerResponse,
    private readonly slot: RequestSlot,
    private readonly bodies: ByteBudget,
    private awaitsContinue: boolean,
  ) {
    const { 'content-length': length = '0', 'transfer-encoding': encoding } = request.headers;
    if (length === '0' && encoding === undefined) return;
    // The body is held back, because Node.js parses all bytes that arrive with the headers even if the body is never read.
    this.#releaseBody = holdBack(request, (bytes) => {
      if (!this.#hold(bytes)) this.#dropBody();
    });
    if (encoding === undefined) this.#catchWholeBody(Number(length));
  }

  /**
   * Notes that the server has accepted the caller and begun to serve the request. It is then no longer dropped to make room when
   * many other requests arrive.
   */
  admitted(): void {
    this.slot.protect();
  }

  /**
   * Reads the whole body. Its memory counts against the budget until the request ends.
   * @param mayKeep is called with the size of each chunk, and returns false to reject the body
   * @throws BodyRejection, or Error if the client disconnects
   */
  async readBody(maxBytes: number, mayKeep: (bytes: number) => boolean = () => true): Promise<Buffer> {
    const { request } = this;
    if (this.#releaseBody === undefined) return Buffer.alloc(0);
    this.slot.expose();
    try {
      if (this.#isOverBudget) throw new BodyRejection('over-budget');
      const announcedBytes = Number(request.headers['content-length'] ?? maxBytes);
      if (announcedBytes > maxBytes) throw new BodyRejection('too-large');
      if (this.awaitsContinue) this.response.writeContinue();
      this.awaitsContinue = false;
      const wholeBody = this.#takeWholeBody();
      if (wholeBody !== undefined && !mayKeep(wholeBody.length)) throw new BodyRejection('over-budget');
      const body = wholeBody ?? (await this.#receive(announcedBytes, mayKeep));
      this.slot.protect();
      return body;
    } catch (error) {
      this.#freeBody();
      throw error;
    }
  }

  /**
   * Yields the body in chunks, at the pace of the consumer.
   * @param heldBytes the memory that the consumer needs, which counts against the budget until the request ends
   * @throws BodyRejection, or Error if the client disconnects
   */
  async *streamBody(maxBytes: number, heldBytes: number): AsyncGenerator<Buffer> {
    const { request } = this;
    if (this.#releaseBody === undefined) return;
    const announcedBytes = Number(request.headers['content-length'] ?? maxBytes);
    if (announcedBytes > maxBytes) throw new BodyRejection('too-large');
    if (this.#isOverBudget || !this.#hold(Math.min(heldBytes, announcedBytes))) {
      throw new BodyRejection('over-budget');
    }
    this.slot.expose();
    if (this.awaitsContinue) this.response.writeContinue();
    this.awaitsContinue = false;
    this.#releaseBody();
    const wholeBody = this.#takeWholeBody();
    if (wholeBody !== undefined) yield wholeBody;
    let bytes = 0;
    // If the consumer stops early, the connection must stay open so that the client can receive the error response.
    for await (const chunk of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
      bytes += chunk.length;
      if (bytes > maxBytes) throw new BodyRejection('too-large');
      yield chunk;
    }
    this.slot.protect();
  }

  /**
   * Discards the rest of the body. Most clients read a response only after sending everything, and lose it if the connection
   * closes earlier. Resolves when the body has ended or exceeds `MAX_DISCARDED_BODY_BYTES`.
   */
  discardBody(): Promise<void> {
    const { request } = this;
    const isTooLarge = Number(request.headers['content-length']) > MAX_DISCARDED_BODY_BYTES;
    if (request.destroyed || this.awaitsContinue || isTooLarge) return Promise.resolve();
    return new Promise((resolve) => {
      let bytes = 0;
      request.on('data', (chunk: Buffer) => {
        bytes += chunk.length;
        if (bytes > MAX_DISCARDED_BODY_BYTES) resolve();
      });
      request.once('close', resolve);
      this.#discard();
    });
  }

  /** Handles the end of the response. The rest of the body is discarded, so that the connection can be reused. */
  answered(): void {
    this.#freeBody();
    this.slot.expose();
    this.#discard();
  }

  /** Ends the request: frees its body, returns its share of the memory budget for requests, and calls `onEnd`. */
  end(): void {
    this.#freeBody();
    this.slot.release();
    this.onEnd?.();
  }

  /**
   * A fast path for a body that arrives in one chunk with its headers, as most do. It intercepts that chunk by replacing
   * `request.push` once. This avoids pausing and resuming the socket, and the extra event loop turns of a stream. Releasing the
   * body also removes the interception.
   */
  #catchWholeBody(announcedBytes: number): void {
    const { request } = this;
    const { push } = request;
    // The function is bound to a constant first to avoid V8's old-generation allocation, as `holdBack` explains.
    const takeFirstChunk = (chunk: Buffer | null): boolean => {
      request.push = push;
      if (chunk?.length !== announcedBytes || !this.#hold(announcedBytes)) return request.push(chunk);
      this.#wholeBody = compacted(chunk);
      return true;
    };
    request.push = takeFirstChunk;
  }

  #takeWholeBody(): Buffer | undefined {
    const body = this.#wholeBody;
    this.#wholeBody = undefined;
    return this.request.destroyed ? undefined : body;
  }

  /**
   * Collects the body with listeners, because leaving a `for await` loop early would close the connection before the client gets
   * the error response.
   */
  #receive(maxBytes: number, mayKeep: (bytes: number) => boolean): Promise<Buffer> {
    const { request } = this;
    return new Promise((resolve, reject) => {
      const body = new ByteAccumulator();
      const stop = (error?: Error): void => {
        request.off('data', take).off('end', stop).off('close', closed);
        const bytes = body.take();
        if (error === undefined) resolve(bytes);
        else reject(error);
      };
      const closed = (): void => stop(new Error('The client went away before it had sent the whole body.'));
      const take = (chunk: Buffer): void => {
        if (body.length + chunk.length > maxBytes) return stop(new BodyRejection('too-large'));
        body.add(chunk, maxBytes);
        if (!mayKeep(chunk.length) || !this.#hold(body.memoryBytes - this.#heldBytes))
          stop(new BodyRejection('over-budget'));
      };
      if (request.destroyed) return closed();
      request.on('data', take).on('end', stop).on('close', closed);
      this.#releaseBody?.();
    });
  }

  #dropBody(): void {
    this.#isOverBudget = true;
    this.#freeBody();
    this.#discard();
  }

  #discard(): void {
    this.request.resume();
    this.#releaseBody?.();
  }

  #hold(bytes: number): boolean {
    if (!this.bodies.hold(bytes)) return false;
    this.#heldBytes += bytes;
    return true;
  }

  #freeBody(): void {
    this.bodies.free(this.#heldBytes);
    this.#heldBytes = 0;
    this.#wholeBody = undefined;
  }
}
