/** One request of a client and its response. */
import type { HeaderFields, HeaderList } from './hpack/header-list.js';
import { Stream, type StreamConnection, type StreamEnd } from './stream.js';

/**
 * Receives a response. `headers`, `data`, `trailers` and `ended` are called in this order, and `ended` is always called exactly
 * once.
 */
export interface ResponseReceiver {
  /** The receive window that the response currently needs, in bytes. It is ignored if it is below HTTP/2's default. */
  readonly windowBytes?: number;
  /**
   * Called when the response's headers have arrived.
   * @param isWhole whether these headers end the stream, and so are also its trailers
   */
  headers(status: number, headers: HeaderFields, isWhole: boolean): void;
  data(chunk: Buffer): void;
  trailers(trailers: HeaderFields): void;
  ended(end: StreamEnd): void;
}

const FIRST_STATUS = 100;
const FIRST_FINAL_STATUS = 200;

export class ClientStream extends Stream {
  /** The receiver of the response. It is cleared when the stream ends. */
  #receiver: ResponseReceiver | undefined;
  #hasHeaders = false;

  constructor(body: Buffer, receiver: ResponseReceiver, connection: StreamConnection) {
    super(connection);
    this.#receiver = receiver;
    if (body.length > 0) this.unsent.push({ bytes: body, left: undefined });
    this.ending = 'end';
  }

  /** Whether DATA frames are allowed, which requires that the response headers have arrived. */
  get takesData(): boolean {
    return this.#hasHeaders;
  }

  /** Handles the response's headers or trailers. Returns false if header fields are not allowed at this point. */
  arrivedFields(list: HeaderList, isEnd: boolean): boolean {
    const fields = list.byName;
    if (this.#hasHeaders) {
      if (isEnd) this.tell(() => this.#receiver?.trailers(fields));
      return isEnd;
    }
    const status = Number(fields[':status']);
    if (!(status >= FIRST_STATUS)) return false;
    // An interim response, such as `100 Continue`, is skipped.
    if (status < FIRST_FINAL_STATUS) return !isEnd;
    this.#hasHeaders = true;
    this.tell(() => this.#receiver?.headers(status, fields, isEnd));
    return true;
  }

  protected override wantedWindow(): number {
    return Math.max(super.wantedWindow(), this.#receiver?.windowBytes ?? 0);
  }

  /** A response may have jobs, which would stay locked if they were discarded. */
  protected get readsAfterError(): boolean {
    return true;
  }

  protected dataRead(data: Buffer): void {
    this.#receiver?.data(data);
  }

  protected ended(end: StreamEnd): void {
    const receiver = this.#receiver;
    this.#receiver = undefined;
    receiver?.ended(end);
  }
}
