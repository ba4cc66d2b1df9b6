/**
 * The interfaces between the gateway's call handlers and the gRPC transport. They use only bytes and statuses, so the transport
 * can be replaced without changing any handler.
 */
import type { Peer } from '../caller.js';
import type { TlsKeys } from '../tls.js';
import type { GrpcError } from './status.js';

/** What a handler may know about the call it serves. */
export interface ServerCall {
  /** The client's address and connection; undefined for a call from the same process. */
  readonly peer?: Peer;
  /** Whether the connection ends at a proxy and not at the client. */
  readonly isProxied?: boolean;
  /** Value of a request header (first one), if the client sent it. */
  header(name: string): string | undefined;
  /** Whether the client has cancelled, lost its connection or exceeded its deadline. */
  readonly cancelled: boolean;
  /** Calls the listener once when the call becomes cancelled; at once if it is already. */
  onCancelled(listener: () => void): void;
}

/** What the handler of a unary call may do besides answering. */
export interface UnaryCall extends ServerCall {
  /** Adds fields to the trailers of a successful answer. Names are in lower case, values in printable ASCII. */
  addTrailers(trailers: Readonly<Record<string, string>>): void;
}

/** The response side of a server-streaming call. After `end`, `fail` or cancellation everything is a no-op. */
export interface ResponseStream<Message = Uint8Array> extends ServerCall {
  /** Bytes that were sent but not yet taken by the connection (the client reads slowly). */
  readonly unreadBytes: number;
  send(message: Message): void;
  /** Sends a message, and resolves to whether the client received it before the call or the connection ended. */
  deliver(message: Message): Promise<boolean>;
  end(): void;
  fail(error: GrpcError): void;
}

/** A unary call that the server offers. */
export interface UnaryMethod {
  readonly kind: 'unary';
  /** The HTTP/2 path of the method: `/package.Service/Method`. */
  readonly path: string;
  /** Answers the request, or rejects with a `GrpcError`. */
  readonly handle: (request: Uint8Array, call: UnaryCall) => Promise<Uint8Array>;
}

/** A server-streaming call that the server offers. */
export interface ServerStreamingMethod {
  readonly kind: 'server-streaming';
  /** The HTTP/2 path of the method: `/package.Service/Method`. */
  readonly path: string;
  /** Serves the stream. Never throws: errors go to `stream.fail`. */
  readonly handle: (request: Uint8Array, stream: ResponseStream) => void;
}

export type MethodHandler = (UnaryMethod | ServerStreamingMethod) & {
  /** The maximum request size in bytes, if this method's limit is lower than the server's. */
  readonly maxMessageSizeBytes?: number;
};

/** A call that only some callers may make. Its request is not read before the caller has been admitted. */
export interface GuardedMethod {
  readonly kind: 'guarded';
  /** The HTTP/2 path of the method: `/package.Service/Method`. */
  readonly path: string;
  /**
   * Admits the caller based on the request headers, and returns the handler for that caller (a promise only if it has to wait).
   * Throws or rejects with a `GrpcError` to deny the call.
   */
  readonly admit: (call: ServerCall) => MethodHandler | Promise<MethodHandler>;
}

export type ServedMethod = MethodHandler | GuardedMethod;

/** A running gRPC server. */
export interface Transport {
  /** The address that the server listens on, with the port that was actually bound. */
  readonly address: { readonly host: string; readonly port: number };
  /** Replaces the TLS keys for new connections; open connections keep the old keys. Does nothing without TLS. */
  replaceTlsKeys(keys: TlsKeys): void;
  /** Stops accepting connections, waits up to `graceMs` for open calls, and then ends the remaining calls. */
  close(graceMs: number): Promise<void>;
}
