/** The interfaces that every server-streaming RPC of the gateway implements and uses. */
import type { RequiredAccess } from '../auth/role-permissions.js';
import type { Caller, Peer } from '../caller.js';
import type { CommandServices } from '../command.js';
import type { ServerStreamingCalls } from '../grpc/messages.js';
import type { GrpcError } from '../grpc/status.js';

/** The client's end of a stream of responses. */
export interface Responses<Response> {
  /** The client's address and connection; undefined for a client in the same process. */
  readonly peer?: Peer | undefined;
  /** Whether the client has gone away. */
  readonly gone: boolean;
  /** Bytes that the client has not read yet. */
  readonly unreadBytes: number;
  send(response: Response): void;
  complete(): void;
  fail(error: GrpcError): void;
  onGone(listener: () => void): void;
}

/** A stream of responses that can also confirm that a response has arrived. */
export interface Deliveries<Response> extends Responses<Response> {
  /** Whether the connection ends at a proxy and not at the client. */
  readonly isProxied: boolean;
  /** Sends a response, and resolves to whether the client received it before the call or the connection ended. */
  deliver(response: Response): Promise<boolean>;
}

/**
 * A server-streaming RPC with its required access and its handler.
 * @typeParam R the kind of response stream that the handler needs
 */
export interface ServerStreamingRpc<
  N extends keyof ServerStreamingCalls,
  R = Responses<ServerStreamingCalls[N]['response']>,
> extends RequiredAccess {
  readonly name: N;
  /** Serves the stream. It may throw a `GrpcError` before the stream has begun. */
  readonly handle: (
    request: ServerStreamingCalls[N]['request'],
    responses: R,
    caller: Caller,
    services: CommandServices,
  ) => void;
}
