/**
 * The port between the client and what carries its calls: gRPC, or a gateway in the same process.
 *
 * Requests and answers are messages as clients see them. A transport knows neither credentials nor retries nor hooks.
 */
import type {
  RestCallName,
  RestCalls,
  SuspensionCall,
  SuspensionCallName,
  UserTaskCall,
  UserTaskCallName,
} from '@grevy/protocol';
import type { ServerStreamingCalls, UnaryCalls } from '@grevy/protocol/gateway-messages/client';

/** One attempt to make a call. */
export interface Attempt {
  /** Names in lower case. */
  readonly headers: ReadonlyMap<string, string>;
  /** The attempt fails with DEADLINE_EXCEEDED after so long, in ms; undefined: never. */
  readonly timeoutMs: number | undefined;
  /** The attempt fails with CANCELLED when it is aborted. */
  readonly signal: AbortSignal | undefined;
  /** As in `CallOptions`. */
  readonly readAhead?: (() => number) | undefined;
}

export interface Transport {
  /**
   * Checks a unary request and gets it ready. What it returns makes the call, as often as it is called; it rejects with
   * a GatewayError.
   * @throws TypeError or RangeError for a request that the protocol does not allow
   */
  unary<N extends keyof UnaryCalls>(
    name: N,
    request: UnaryCalls[N]['request'],
  ): (attempt: Attempt) => Promise<UnaryCalls[N]['response']>;
  /**
   * The same for a call with a stream of answers. An answer that nobody asked for is not read, or is counted by the
   * gateway as unread: it turns to other clients then. Leaving the loop cancels the call.
   */
  stream<N extends keyof ServerStreamingCalls>(
    name: N,
    request: ServerStreamingCalls[N]['request'],
  ): (attempt: Attempt) => AsyncGenerator<ServerStreamingCalls[N]['response'], void, undefined>;
  /** Makes one attempt of a call that gRPC lacks. Without this member, such calls go to the REST API. */
  readonly restCall?:
    | (<N extends RestCallName>(name: N, request: RestCalls[N], attempt: Attempt) => Promise<object>)
    | undefined;
  /** Takes the place of `restCall` for user tasks. Transports that were written for 1.0 have this member and the next one. */
  readonly userTask?:
    ((name: UserTaskCallName, request: UserTaskCall, attempt: Attempt) => Promise<object>) | undefined;
  /** The same for suspending and resuming a process instance. */
  readonly suspension?:
    ((name: SuspensionCallName, request: SuspensionCall, attempt: Attempt) => Promise<unknown>) | undefined;
  /** Calls that are under way get their answers; there are no later ones. */
  close(): void;
}
