/**
 * The interface between the client and its transport, which is gRPC or a gateway in the same process.
 *
 * Requests and responses are in the client's form. A transport does not handle credentials, retries or hooks.
 */
import type { RestCallName, RestCalls } from '@grevy/protocol';
import type { ServerStreamingCalls, UnaryCalls } from '@grevy/protocol/gateway-messages/client';

/** One attempt to make a call. */
export interface Attempt {
  /** The request headers, with lower-case names. */
  readonly headers: ReadonlyMap<string, string>;
  /** The attempt fails with DEADLINE_EXCEEDED after this many ms. Undefined means no deadline. */
  readonly timeoutMs: number | undefined;
  /** Aborting this signal fails the attempt with CANCELLED. */
  readonly signal: AbortSignal | undefined;
  /** Returns how many more stream messages the caller can take now. See `CallOptions.readAhead`. */
  readonly readAhead?: (() => number) | undefined;
}

export interface Transport {
  /**
   * Validates and prepares a unary request. The returned function makes one attempt each time it is called, and rejects with a
   * GatewayError on failure.
   * @throws TypeError or RangeError for a request that the protocol does not allow
   */
  unary<N extends keyof UnaryCalls>(
    name: N,
    request: UnaryCalls[N]['request'],
  ): (attempt: Attempt) => Promise<UnaryCalls[N]['response']>;
  /**
   * Validates and prepares a server-streaming request. Responses are read on demand, and while they remain unread, the gateway
   * pushes to other clients. Leaving the loop cancels the call.
   */
  stream<N extends keyof ServerStreamingCalls>(
    name: N,
    request: ServerStreamingCalls[N]['request'],
  ): (attempt: Attempt) => AsyncGenerator<ServerStreamingCalls[N]['response'], void, undefined>;
  /**
   * Makes one attempt of a call that the gRPC API does not offer. If a transport lacks this function, the client sends such calls
   * to the REST API.
   */
  readonly restCall?:
    | (<N extends RestCallName>(name: N, request: RestCalls[N], attempt: Attempt) => Promise<object>)
    | undefined;
  /** Closes the transport. Calls in flight still get their responses, and no new call may follow. */
  close(): void;
}
