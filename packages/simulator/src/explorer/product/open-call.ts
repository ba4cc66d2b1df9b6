/** A request that has been sent, over either API. */
import type { Json, Response } from '../product.js';

export interface OpenCall {
  /** Resolves with the whole response, or with undefined for a stream that only the client ends. */
  readonly ended: Promise<Response | undefined>;
  /** Ends such a stream. @returns what has arrived */
  cancel(): Response;
}

/** Takes the messages of a streaming RPC as they arrive. */
export interface MessageReader {
  readonly unreadBytes: number;
  /** Resolves when the client's connection has the message, or to false if the call has ended before. */
  receive(message: Json, bytes: number): Promise<boolean>;
}

/** From the range that RFC 5737 reserves for examples: the server takes the explorer for a client on another machine. */
export const CLIENT_ADDRESS = '192.0.2.1';
