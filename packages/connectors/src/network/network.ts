/** A connector's only access to the network. The address policy checks every connection that is made through it. */
import type { Socket } from 'node:net';
import type { Endpoint } from '@grevy/runtime/outgoing/host-pattern';
import type { HttpRequest, HttpResponse } from './http-message.js';

/**
 * Network access for a connector. Each method throws a `ConnectorInputError` with the code `ADDRESS_NOT_ALLOWED` if the policy
 * refuses the address.
 */
export interface Network {
  /**
   * Sends an HTTP request.
   * @throws ConnectorError with the code `408` for a timeout or a failed connection
   */
  request(request: HttpRequest): Promise<HttpResponse>;
  /** A guarded `fetch`, for libraries that take one and for streamed responses. It follows no redirects. */
  readonly fetch: (url: string | URL, init?: RequestInit) => Promise<Response>;
  /**
   * Returns an allowed IP address, for a library that connects by itself. Give the library this address, and the host as the TLS
   * `servername`.
   */
  checkedAddress(endpoint: Endpoint): Promise<string>;
  /** A connected TCP socket, which the caller encrypts and closes. */
  connect(endpoint: Endpoint, timeoutMs?: number): Promise<Socket>;
  /** @internal Fetched tokens are shared only within one scope, so that no test gets the token of another. */
  readonly tokenScope?: string;
}
