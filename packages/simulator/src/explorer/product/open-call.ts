/** A request that has been sent, over either API. */
import type { Json, Response } from '../product.js';

export interface OpenCall {
  /** Resolves with the whole response, or with undefined for a stream that only the client ends. */
  readonly ended: Promise<Response | undefined>;
  /** Cancels an endless stream, and returns the response that has arrived so far. */
  cancel(): Response;
}

/** Takes the messages of a streaming RPC as they arrive. */
export interface MessageReader {
  readonly unreadBytes: number;
  /** Resolves to true when the client's connection has received the message, or to false if the call ended first. */
  receive(message: Json, bytes: number): Promise<boolean>;
}

/**
 * The explorer's IP address. It is from the documentation range of RFC 5737, so the server treats the explorer as a remote
 * client.
 */
export const CLIENT_ADDRESS = '192.0.2.1';
