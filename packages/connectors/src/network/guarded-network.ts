/** Implements `Network`. All jobs and listeners share the connections; each has a view with its own signal and secrets. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { ConnectorInputError } from '../errors.js';
import { DEFAULT_CONNECT_TIMEOUT_MS, MAX_REDIRECTS } from '../limits.js';
import { type AddressGuard, fixedLookup } from './address-guard.js';
import { type Endpoint, endpointOf, formatEndpoint } from './host-pattern.js';
import type { HttpClient } from './http-client.js';
import { unreadable } from './http-failure.js';
import type { HttpRequest, HttpResponse } from './http-message.js';
import type { Network } from './network.js';
import { Proxies } from './proxies.js';

export interface NetworkScope {
  /** Ends the requests, and the connections that are still being opened. */
  readonly signal?: AbortSignal;
  readonly secrets?: {
    /** Throws for an endpoint that must not get the secrets which are in use. */
    checkDestination(endpoint: Endpoint): void;
    readonly credentials: { inRequest(url: URL, headers: Iterable<readonly [string, string]>): void };
  };
}

const REDIRECTS: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);
/** Any other header may be a credential. */
const HEADERS_FOR_ANY_ORIGIN = /^(accept(-.+)?|content-type|user-agent)$/i;

export class GuardedNetwork {
  #http: Promise<HttpClient> | undefined;

  /** @param proxies for HTTP; none by default */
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
    await (await this.#http)?.close();
  }

  /** undici is loaded at the first request. */
  #client(): Promise<HttpClient> {
    const { guard, proxies } = this;
    return (this.#http ??= import('./http-client.js').then(
      ({ HttpClient }) => new HttpClient({ guard, proxies }),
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

  async #request(first: HttpRequest, { signal, secrets }: NetworkScope): Promise<HttpResponse> {
    checkHeaders(first);
    secrets?.credentials.inRequest(httpUrl(first.url), Object.entries(first.headers ?? {}));
    const client = await this.#client();
    for (let request = first, redirects = 0; ; redirects++) {
      const url = httpUrl(request.url);
      secrets?.checkDestination(endpointOf(url));
      const response = await client.send(url, request, signal);
      const location = REDIRECTS.has(response.status) ? response.header('location') : undefined;
      if (request.followRedirects !== true || location === undefined) return response;
      if (redirects === MAX_REDIRECTS)
        throw unreadable(url, `more than ${MAX_REDIRECTS} redirects (MAX_REDIRECTS)`);
      request = redirected(request, url, response.status, location);
    }
  }
}

/** @throws ConnectorInputError */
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

/** The request that follows a redirect (RFC 9110 §15.4). */
function redirected(request: HttpRequest, from: URL, status: number, location: string): HttpRequest {
  const url = URL.canParse(location, from.href) ? new URL(location, from) : undefined;
  if (url === undefined || !/^https?:$/.test(url.protocol))
    throw unreadable(from, 'it redirects to no HTTP URL');
  const { method = 'GET', body } = request;
  const becomesGet = status === 303 ? method !== 'HEAD' : status < 303 && method === 'POST';
  const isSameOrigin = url.origin === from.origin;
  if (!isSameOrigin && !becomesGet && body !== undefined) {
    throw unreadable(from, `it redirects to ${url.origin}, and a body is not sent on to another origin`);
  }
  const headers = Object.entries(request.headers ?? {}).filter(
    ([name]) =>
      (isSameOrigin || HEADERS_FOR_ANY_ORIGIN.test(name)) && !(becomesGet && /^content-/i.test(name)),
  );
  return {
    ...request,
    url,
    headers: Object.fromEntries(headers),
    ...(!isSameOrigin && request.tls && { tls: { trusted: request.tls.trusted } }),
    ...(becomesGet && { method: 'GET', body: undefined }),
  };
}
