/** The types of outgoing requests and their responses. Every HTTP status, including 500, is a response and not an error. */
import type { IncomingHttpHeaders } from 'node:http';
import type { ConnectionPool } from './connection-pool.js';

/** An outgoing request. A timeout that is omitted or 0 is disabled. */
export interface OutgoingRequest {
  /** The HTTP method, by default GET. */
  readonly method?: string | undefined;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly body?: string | Uint8Array | undefined;
  /** The connection pool. The default is a shared pool that uses the proxy environment variables. */
  readonly pool?: ConnectionPool | undefined;
  /** An aborted request fails with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** The timeout for the whole exchange, until the end of the response. */
  readonly timeoutMs?: number | undefined;
  /** How long the server may be silent. The time that the reader of a body takes does not count. */
  readonly silenceTimeoutMs?: number | undefined;
  /** The timeout for connecting, including the DNS lookup, the proxy and TLS. It defaults to `silenceTimeoutMs`. */
  readonly connectTimeoutMs?: number | undefined;
  /** Whether the request is sent again if the server closes a pooled connection just as the request starts to use it. */
  readonly isRepeatable?: boolean | undefined;
  /** Is called once the connection is established, after which the server may have received the request. */
  readonly onConnected?: () => void;
}

export interface BufferedRequest extends OutgoingRequest {
  /** The maximum size of the response body, both before and after decompression. */
  readonly maxResponseBytes: number;
  readonly followRedirects?: boolean | undefined;
  /** Is called whenever a part of a response's body has arrived. `totalBytes` is 0 if the server does not state the size. */
  readonly onProgress?: ((doneBytes: number, totalBytes: number) => void) | undefined;
  /** Chooses the connections for the target of a redirect, or throws to forbid that target. */
  readonly poolForRedirect?: (target: URL) => ConnectionPool;
}

export interface ResponseHead {
  readonly status: number;
  readonly reason: string;
  readonly headers: IncomingHttpHeaders;
  /** The headers in the order and spelling in which the server sent them. */
  readonly headerList: readonly (readonly [name: string, value: string])[];
  /** The pause that the server asks for, up to `MAX_REQUESTED_PAUSE_MS`. */
  readonly retryAfterMs: number | undefined;
}

export interface BufferedResponse extends ResponseHead {
  readonly body: Buffer;
}

export interface StreamOptions extends Pick<OutgoingRequest, 'silenceTimeoutMs'> {
  readonly maxBytes?: number;
  /** Whether to skip decompressing the body. */
  readonly isRaw?: boolean;
}

/**
 * A response whose body has not been read yet. Its connection stays in use until the body has been read, or the response is
 * closed.
 */
export interface OpenResponse extends ResponseHead {
  stream(options?: StreamOptions): AsyncGenerator<Buffer, void>;
  read(maxBytes: number, onProgress?: BufferedRequest['onProgress']): Promise<Buffer>;
  close(): void;
}
