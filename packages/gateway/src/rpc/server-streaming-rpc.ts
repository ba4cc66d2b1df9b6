/** What every server-streaming call of the gateway is made of. */
import type { RequiredAccess } from '../auth/role-permissions.js';
import type { Caller } from '../caller.js';
import type { CommandServices } from '../command.js';
import type { ServerStreamingCalls } from '../grpc/messages.js';
import type { GrpcError } from '../grpc/status.js';

/** The client's end of a stream of responses. */
export interface Responses<Response> {
  /** Of the client; undefined in the same process. */
  readonly address?: string | undefined;
  /** Whether the client has gone away. */
  readonly gone: boolean;
  /** Bytes that the client has not read yet. */
  readonly unreadBytes: number;
  send(response: Response): void;
  complete(): void;
  fail(error: GrpcError): void;
  onGone(listener: () => void): void;
}

/** Responses that tell whether they arrive. */
export interface Deliveries<Response> extends Responses<Response> {
  /** Whether the client's side is a proxy. */
  readonly isProxied: boolean;
  /** Sends, and resolves to false when the connection ended before the client's side had it. */
  deliver(response: Response): Promise<boolean>;
}

/** @typeParam R what the call needs of its responses */
export interface ServerStreamingRpc<
  N extends keyof ServerStreamingCalls,
  R = Responses<ServerStreamingCalls[N]['response']>,
> extends RequiredAccess {
  readonly name: N;
  /** Serves the stream. May throw a `GrpcError` before it has begun. */
  readonly handle: (
    request: ServerStreamingCalls[N]['request'],
    responses: R,
    caller: Caller,
    services: CommandServices,
  ) => void;
}
