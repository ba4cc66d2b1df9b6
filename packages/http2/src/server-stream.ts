/** The server's stream for one request and its response. */
import type { HeaderFields } from './hpack/header-list.js';
import { Stream, type StreamConnection, type StreamEnd } from './stream.js';

/** Receives a request. `data` and `requestEnded` are called in this order, and `closed` is always called exactly once, last. */
export interface RequestReceiver {
  data(chunk: Buffer): void;
  /** Is called when the whole request has arrived. */
  requestEnded(): void;
  /** Is called when the stream has closed, so that nothing more can be sent or received. */
  closed(end: StreamEnd): void;
}

const NOBODY: RequestReceiver = { data: ignore, requestEnded: ignore, closed: ignore };

export class ServerStream extends Stream {
  receiver: RequestReceiver = NOBODY;
  #hasResponded = false;
  #bodyBytes = 0;

  constructor(
    readonly requestHeaders: HeaderFields,
    /** The size of the request headers as HTTP/2 counts it (RFC 9113, section 6.5.2). */
    readonly requestHeaderBytes: number,
    connection: StreamConnection,
  ) {
    super(connection);
  }

  get headersSent(): boolean {
    return this.#hasResponded;
  }

  /** Sends the response headers. Data written in the same turn of the event loop goes out in the same write. */
  respond(headers: HeaderFields): void {
    this.#hasResponded = true;
    this.headers = headers;
    if (!this.isOver) this.connection.send(this);
  }

  /**
   * Writes a part of the response body.
   * @param left is called with true once the bytes are sent, as far as this side knows, or with false if they never will be
   */
  write(bytes: Buffer, left?: (isSent: boolean) => void): void {
    if (this.isOver) {
      left?.(false);
      return;
    }
    this.unsent.push({ bytes, left });
    this.connection.send(this);
  }

  /** Ends the response, optionally with trailers. */
  finish(trailers?: HeaderFields): void {
    if (this.isOver) return;
    this.ending = trailers ?? 'end';
    this.connection.send(this);
  }

  /**
   * Handles the end of the request. Returns false if the body's length differs from `content-length` (RFC 9113, section 8.1.1).
   */
  arrivedEnd(): boolean {
    const length = this.requestHeaders['content-length'];
    if (length !== undefined && Number(length) !== this.#bodyBytes) return false;
    this.tell(() => this.receiver.requestEnded());
    return true;
  }

  override arrivedData(data: Buffer, frameBytes: number): boolean {
    this.#bodyBytes += data.length;
    return super.arrivedData(data, frameBytes);
  }

  protected get readsAfterError(): boolean {
    return false;
  }

  protected dataRead(data: Buffer): void {
    this.receiver.data(data);
  }

  protected ended(end: StreamEnd): void {
    const { receiver } = this;
    this.receiver = NOBODY;
    receiver.closed(end);
  }
}

function ignore(): void {
  // Events are ignored while the stream has no receiver.
}
