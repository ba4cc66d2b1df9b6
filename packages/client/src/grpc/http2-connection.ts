/**
 * The interface between gRPC and HTTP/2, which has only what the client needs from a connection. Each HTTP/2 implementation
 * provides an `Http2Framing`.
 */
import type { Socket } from 'node:net';
import type { ResponseReceiver } from '@grevy/http2';

/** Header fields, keyed by their lower-case names. The client reads no field that can have several values. */
export type RequestHeaders = Readonly<Record<string, string>>;
export type ResponseHeaders = Readonly<Record<string, string | undefined>>;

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
