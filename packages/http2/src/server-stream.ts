/** One request that a server has got, and its answer. */
import type { HeaderFields } from './hpack/header-list.js';
import { Stream, type StreamConnection, type StreamEnd } from './stream.js';

/** Is told of a request: `data` and `requestEnded` in this order, and `closed` once, always and last. */
export interface RequestReceiver {
  data(chunk: Buffer): void;
  /** The request is whole. */
  requestEnded(): void;
  /** Nothing more can be sent, and nothing comes. */
  closed(end: StreamEnd): void;
}

const NOBODY: RequestReceiver = { data: ignore, requestEnded: ignore, closed: ignore };

export class ServerStream extends Stream {
  receiver: RequestReceiver = NOBODY;
  #hasResponded = false;
  #bodyBytes = 0;

  constructor(
    /** Of the request. */
    readonly requestHeaders: HeaderFields,
    /** Their size as HTTP/2 counts it (RFC 9113, section 6.5.2). */
    readonly requestHeaderBytes: number,
    connection: StreamConnection,
  ) {
    super(connection);
  }

  get headersSent(): boolean {
    return this.#hasResponded;
  }

  /** Begins the answer. What is written in the same turn of the event loop leaves with it. */
  respond(headers: HeaderFields): void {
    this.#hasResponded = true;
    this.headers = headers;
    if (!this.isOver) this.connection.send(this);
  }

  /** @param left is told when the bytes have gone out, as far as this side knows, or that they never will */
  write(bytes: Buffer, left?: (isSent: boolean) => void): void {
    if (this.isOver) {
      left?.(false);
      return;
    }
    this.unsent.push({ bytes, left });
    this.connection.send(this);
  }

  /** Ends the answer, with fields after it if there are some. */
  finish(trailers?: HeaderFields): void {
    if (this.isOver) return;
    this.ending = trailers ?? 'end';
    this.connection.send(this);
  }

  /** @returns false if the body is not as long as the request says (RFC 9113, section 8.1.1) */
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
  // Nobody is interested yet.
}
