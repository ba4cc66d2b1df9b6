/** The interfaces that a gRPC call needs from its HTTP/2 stream and connection, independent of the HTTP/2 implementation. */

/** Header or trailer fields, keyed by lower-case name. */
export type Fields = Readonly<Record<string, string>>;

/** A peer that announces this window for its streams has turned flow control off (RFC 9113, section 5.2.2). */
export const UNLIMITED_WINDOW_BYTES = 2 ** 31 - 1;

export interface CallConnection {
  readonly isOver: boolean;
  /** Address of the client. */
  readonly peer: string | undefined;
  readonly hasFlowControl: boolean;
  /** Sends a ping. `onAnswer` gets true when the client acknowledges it, or false if the connection ends first. */
  ping(onAnswer: (isAnswered: boolean) => void): void;
  /** Ends the connection at once, and tells the client why (RFC 9113, section 6.8). */
  leave(code: number, reason?: string): void;
}

/** Receives the events of a request: `data`, then `requestEnded`. `closed` is always called exactly once, and last. */
export interface CallListener {
  data(chunk: Buffer): void;
  requestEnded(): void;
  closed(): void;
}

export interface CallStream {
  readonly connection: CallConnection;
  /** Whether the response, or the rest of it, can still be sent. */
  readonly isWritable: boolean;
  readonly headersSent: boolean;
  /** The estimated memory of the stream, its headers and its call, excluding the request message. */
  readonly memoryBytes: number;
  listen(listener: CallListener): void;
  /**
   * Stops delivering data to the listener until `resume`. The client can send at most its flow-control window meanwhile.
   * @param onGrowth called with the number of additional bytes whenever the buffered data grows
   */
  pause(onGrowth: (bytes: number) => void): void;
  resume(): void;
  respond(headers: Fields): void;
  /**
   * Sends response data. The callback `left` is called with true when the connection has accepted the bytes, or with false if it
   * never will.
   */
  write(bytes: Buffer, left: (isTaken: boolean) => void): void;
  /** Ends the response with these trailers. */
  end(trailers: Fields): void;
  /** Sends a response that consists only of headers with a status. The rest of the request is not read. */
  endAtOnce(headers: Fields): void;
  reset(code: number): void;
}
