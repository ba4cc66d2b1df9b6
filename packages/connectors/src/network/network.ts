/** The one way from a connector to the network. Whatever passes it is checked by the address policy. */
import type { Socket } from 'node:net';
import type { Endpoint } from '@grevy/runtime/outgoing/host-pattern';
import type { HttpRequest, HttpResponse } from './http-message.js';

/** Each function throws a `ConnectorInputError` with the code `ADDRESS_NOT_ALLOWED` if the policy refuses the address. */
export interface Network {
  /** @throws ConnectorError with the code `408` for a timeout or a failed connection */
  request(request: HttpRequest): Promise<HttpResponse>;
  /** For libraries that take a `fetch`, and for responses that stream. It follows no redirect. */
  readonly fetch: (url: string | URL, init?: RequestInit) => Promise<Response>;
  /** An IP address for a library that connects by itself. Give it this address, and the host as TLS `servername`. */
  checkedAddress(endpoint: Endpoint): Promise<string>;
  /** A connected TCP socket, which the caller encrypts and closes. */
  connect(endpoint: Endpoint, timeoutMs?: number): Promise<Socket>;
  /** @internal Fetched tokens are shared only within one scope, so that no test gets the token of another. */
  readonly tokenScope?: string;
}
