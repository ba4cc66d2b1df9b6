/** How the commands reach a server's API `/v2`. The command line uses HTTP, and a simulation calls its gateway directly. */

export interface TransportRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'DELETE';
  /** The path relative to `/v2`, including the query string. */
  readonly path: string;
  readonly body?: string | Uint8Array | undefined;
  /** The body's content type, by default JSON. */
  readonly contentType?: string | undefined;
}

export interface TransportResponse {
  readonly status: number;
  /** The pause that the server asks for with `Retry-After`. */
  readonly retryAfterMs?: number | undefined;
  readonly body: Uint8Array;
}

export interface ImportTransport {
  /**
   * Sends one request.
   * @throws NoResponseError if another attempt may succeed; any other error ends the command
   */
  send(request: TransportRequest): Promise<TransportResponse>;
  pause(delayMs: number): Promise<void>;
  monotonicMs(): number;
}

/**
 * The error for a request without a response, because the server was unreachable, the connection broke, or it timed out. The
 * request may have been executed.
 */
export class NoResponseError extends Error {
  override readonly name = 'NoResponseError';
}
