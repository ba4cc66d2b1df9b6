/**
 * The interface between gRPC and HTTP/2, which has only what the client needs from a connection. Each HTTP/2 implementation
 * provides an `Http2Framing`.
 */
import type { Socket } from 'node:net';
import type { StreamEnd } from '@grevy/http2';

/** Header fields, keyed by their lower-case names. The client reads no field that can have several values. */
export type RequestHeaders = Readonly<Record<string, string>>;
export type ResponseHeaders = Readonly<Record<string, string | undefined>>;

/** The HTTP/2 error codes (RFC 9113, section 7) that the client distinguishes. */
export const Http2ErrorCode = {
  NO_ERROR: 0,
  REFUSED_STREAM: 7,
  CANCEL: 8,
  ENHANCE_YOUR_CALM: 11,
  INADEQUATE_SECURITY: 12,
} as const;

/** Receives the parts of a response. Its methods are called in the order in which they are declared. */
export interface ResponseReceiver {
  /**
   * The desired flow-control window for the response, in bytes. It applies only if it exceeds the HTTP/2 default, and
   * `node:http2` ignores it.
   */
  readonly windowBytes?: number;
  /**
   * Receives the HTTP status and the headers of the response.
   * @param isWhole true if the headers are also the trailers, so that nothing follows
   */
  headers(status: number, headers: ResponseHeaders, isWhole: boolean): void;
  data(chunk: Buffer): void;
  trailers(trailers: ResponseHeaders): void;
  /** Called exactly once, after all other methods. */
  ended(end: StreamEnd): void;
}

export interface Http2Stream {
  /** Cancels the stream, so that the server stops sending the response. */
  cancel(): void;
  /** Stops reading the response. Further data stays in the connection, and flow control then stops the sender. */
  pause(): void;
  resume(): void;
}

export interface Http2Connection {
  /** Whether the connection accepts requests. It becomes false permanently when the connection ends or either side closes it. */
  readonly isOpen: boolean;
  /**
   * Sends a whole request. What is sent in one turn of the event loop leaves in one write.
   * @throws TypeError for header fields that HTTP/2 does not allow
   */
  request(headers: RequestHeaders, body: Buffer, receiver: ResponseReceiver): Http2Stream;
  ping(onAnswer: () => void): void;
  /** Sets whether the connection keeps the process alive. */
  hold(isHeld: boolean): void;
  /** Closes the connection gracefully: it accepts no more requests, and ends when its open requests have ended. */
  close(): void;
  /** Ends the connection and all its streams immediately. */
  destroy(): void;
}

/**
 * Starts an HTTP/2 client session on a connected socket.
 * @returns the connection, once the server has confirmed HTTP/2
 */
export type Http2Framing = (socket: Socket) => Promise<Http2Connection>;
