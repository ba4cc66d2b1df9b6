/** Implements `Network`. All jobs and listeners share the connections; each has a view with its own signal and secrets. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { ConnectorInputError } from '../errors.js';
import { DEFAULT_CONNECT_TIMEOUT_MS } from '../limits.js';
import { type AddressGuard, fixedLookup } from './address-guard.js';
import { type Endpoint, endpointOf, formatEndpoint } from '@grevy/runtime/outgoing/host-pattern';
import type { HttpClient } from './http-client.js';
import type { HttpRequest, HttpResponse } from './http-message.js';
import type { Network } from './network.js';
import { Proxies } from '@grevy/runtime/outgoing/proxies';

export interface NetworkScope {
  /** Aborts the requests, and the connections that are still being opened. */
  readonly signal?: AbortSignal;
  readonly secrets?: {
    /** Throws if the connector's secrets must not be sent to this endpoint. */
    checkDestination(endpoint: Endpoint): void;
    readonly checkRedirect?: ((target: URL) => void) | undefined;
    readonly credentials: { inRequest(url: URL, headers: Iterable<readonly [string, string]>): void };
  };
}

export class GuardedNetwork {
  #http: Promise<HttpClient> | undefined;

  /**
   * Creates a network that connects only to addresses which the guard allows.
   * @param proxies the HTTP proxies; none by default
   */
  constructor(
    private readonly guard: AddressGuard,
    private readonly proxies = new Proxies(),
  ) {}

  scoped(scope: NetworkScope): Network {
    return {
      request: (request) => this.#request(request, scope),
      fetch: async (target, init = {}) => {
        const url = httpUrl(target);
        scope.secrets?.checkDestination(endpointOf(url));
        scope.secrets?.credentials.inRequest(url, new Headers(init.headers));
        const signals = [scope.signal, init.signal].flatMap((signal) => signal ?? []);
        return (await this.#client()).fetch(url, init, signals);
      },
      checkedAddress: async (endpoint) => (await this.#addresses(endpoint, scope))[0],
      connect: (endpoint, timeoutMs = DEFAULT_CONNECT_TIMEOUT_MS) =>
        this.#connect(endpoint, timeoutMs, scope),
    };
  }

  async close(): Promise<void> {
    (await this.#http)?.close();
  }

  /** Returns the HTTP client, which is loaded at the first request. */
  #client(): Promise<HttpClient> {
    const { guard, proxies } = this;
    return (this.#http ??= import('./http-client.js').then(
      ({ HttpClient }) => new HttpClient(guard, proxies),
    ));
  }

  #addresses(endpoint: Endpoint, { secrets }: NetworkScope): Promise<readonly [string, ...string[]]> {
    secrets?.checkDestination(endpoint);
    return this.guard.addressesOf(endpoint);
  }

  async #connect(endpoint: Endpoint, timeoutMs: number, scope: NetworkScope): Promise<Socket> {
    const lookup = fixedLookup(await this.#addresses(endpoint, scope));
    scope.signal?.throwIfAborted();
    const socket = connect({ host: endpoint.host, port: endpoint.port, lookup });
    const timer = setTimeout(
      () => socket.destroy(new Error(`No connection to ${formatEndpoint(endpoint)} within ${timeoutMs} ms`)),
      timeoutMs,
    );
    try {
      await once(socket, 'connect', { signal: scope.signal });
      return socket;
    } catch (error) {
      socket.destroy();
      throw error;
    } finally {
      clearTimeout(timer);
    }
  }

  async #request(request: HttpRequest, scope: NetworkScope): Promise<HttpResponse> {
    const url = checkedUrlOf(request, scope);
    const { signal, secrets } = scope;
    const client = await this.#client();
    return client.send(url, request, signal, (target) => {
      secrets?.checkDestination(endpointOf(target));
      if (target.origin !== url.origin) secrets?.checkRedirect?.(target);
    });
  }
}

/**
 * Checks a request before it is sent, and registers its credentials for masking.
 * @throws ConnectorInputError
 */
export function checkedUrlOf(request: HttpRequest, { secrets }: NetworkScope): URL {
  checkHeaders(request);
  const url = httpUrl(request.url);
  secrets?.credentials.inRequest(url, Object.entries(request.headers ?? {}));
  return url;
}

/**
 * Parses a URL.
 * @throws ConnectorInputError unless it is a valid HTTP or HTTPS URL
 */
export function httpUrl(text: string | URL): URL {
  const url = typeof text !== 'string' ? text : URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol === 'http:' || url?.protocol === 'https:') return url;
  throw new ConnectorInputError('Expected a valid URL that begins with http:// or https://.');
}

function checkHeaders({ headers = {} }: HttpRequest): void {
  for (const [name, value] of Object.entries(headers)) {
    if (/[^\t\x20-\x7e\x80-\xff]/.test(value)) {
      throw new ConnectorInputError(
        `The header '${name}' has a line break or another character that HTTP does not allow in headers.`,
      );
    }
  }
}
