/**
 * Builds the headers of a call, including its deadline. Calls of one kind usually have the same timeout, so they share one header
 * object, whose compressed form the HTTP/2 layer caches.
 */
import type { RequestHeaders } from './http2-connection.js';

const LONGEST_TIMEOUT_DIGITS = 8;

export class CallHeaders {
  #timeoutMs: number | undefined;
  #timed: RequestHeaders;

  constructor(private readonly untimed: RequestHeaders) {
    this.#timed = untimed;
  }

  /** Returns the same headers for a call with another path. */
  at(path: string): CallHeaders {
    return new CallHeaders({ ...this.untimed, ':path': path });
  }

  within(timeoutMs: number | undefined): RequestHeaders {
    if (timeoutMs === undefined) return this.untimed;
    if (timeoutMs !== this.#timeoutMs) {
      this.#timeoutMs = timeoutMs;
      this.#timed = { ...this.untimed, 'grpc-timeout': timeoutText(timeoutMs) };
    }
    return this.#timed;
  }
}

/** Formats the `grpc-timeout` header, which has at most eight digits and a unit (gRPC over HTTP/2, "Timeout"). */
function timeoutText(timeoutMs: number): string {
  const milliseconds = Math.max(1, Math.ceil(timeoutMs));
  if (milliseconds < 10 ** LONGEST_TIMEOUT_DIGITS) return `${milliseconds}m`;
  return `${Math.min(Math.ceil(timeoutMs / 1_000), 10 ** LONGEST_TIMEOUT_DIGITS - 1)}S`;
}
