/**
 * Sends JSON requests over HTTP to a search server that has one or more addresses.
 *
 * The addresses are used round-robin. An unreachable address is avoided for a while, and the request goes to the next address
 * (spec 04 §B6).
 */
import { httpRequest, HttpStatusError } from '@grevy/exporter-api';
import type { Runtime } from '@grevy/protocol';
import { parseAddresses, type Address } from './addresses.js';

const AWAY_MS = 60_000;

/** The number of characters of an unreadable response that an error quotes. */
const EXCERPT_LENGTH = 80;

/** The HTTP statuses which mean that the node has failed, rather than the request. */
const NODE_FAILURES: ReadonlySet<number> = new Set([502, 503, 504]);

export interface SearchRequest {
  readonly method: 'GET' | 'PUT' | 'POST';
  /** The request path, which starts with a slash. */
  readonly path: string;
  readonly contentType?: string;
  readonly body: string | Uint8Array<ArrayBuffer>;
}

/** Adds authentication to a request. */
export type SignRequest = (
  url: URL,
  request: SearchRequest,
  headers: Record<string, string>,
) => Promise<void>;

export interface SearchClientOptions {
  readonly url: string;
  readonly requestTimeoutMs: number;
  readonly authentication: { readonly username: string; readonly password: string };
  readonly runtime: Runtime;
  readonly sign?: SignRequest | undefined;
}

export class SearchClient {
  readonly #options: SearchClientOptions;
  readonly #addresses: readonly Address[];
  readonly #awayUntil = new Map<Address, number>();
  #turn = 0;

  /**
   * Creates the client.
   * @throws {Error} if `url` is invalid
   */
  constructor(options: SearchClientOptions) {
    this.#options = options;
    this.#addresses = parseAddresses(options.url, options.authentication);
  }

  /**
   * Sends a request to the first address that responds, and returns the parsed JSON of the response.
   * @throws {HttpStatusError} if the server rejects the request
   * @throws {Error} if no address is reachable, or the response does not come from a search server
   */
  async send(request: SearchRequest, signal: AbortSignal): Promise<unknown> {
    let failure: unknown;
    for (const address of this.#inTurn()) {
      try {
        const answer = await this.#sendTo(address, request, signal);
        this.#awayUntil.delete(address);
        return answer;
      } catch (error) {
        if (error instanceof HttpStatusError && !NODE_FAILURES.has(error.status)) throw error;
        if (signal.aborted) throw error;
        this.#awayUntil.set(address, this.#options.runtime.monotonicMs() + AWAY_MS);
        failure = error;
      }
    }
    throw failure;
  }

  /** Returns the addresses in round-robin order, with recently unreachable addresses last. */
  #inTurn(): readonly Address[] {
    const now = this.#options.runtime.monotonicMs();
    const first = this.#turn++ % this.#addresses.length;
    const addresses = [...this.#addresses.slice(first), ...this.#addresses.slice(0, first)];
    const isAway = (address: Address) => (this.#awayUntil.get(address) ?? -Infinity) > now;
    return [...addresses.filter((each) => !isAway(each)), ...addresses.filter(isAway)];
  }

  async #sendTo(
    { url, authorization }: Address,
    request: SearchRequest,
    signal: AbortSignal,
  ): Promise<unknown> {
    const { requestTimeoutMs, sign } = this.#options;
    const target = new URL(`${url.href.replace(/\/$/, '')}${request.path}`);
    const headers: Record<string, string> = {
      'content-type': request.contentType ?? 'application/json',
      accept: 'application/json',
      ...(authorization === undefined ? {} : { authorization }),
    };
    await sign?.(target, request, headers);
    const answer = await httpRequest(target, {
      method: request.method,
      headers,
      body: request.body,
      timeoutMs: requestTimeoutMs,
      signal,
    });
    try {
      return JSON.parse(answer);
    } catch (cause) {
      const beginning = answer.trim().slice(0, EXCERPT_LENGTH);
      throw new Error(
        `${target.origin} is not a search server; it responded with '${beginning}'. Check the argument 'url'`,
        { cause },
      );
    }
  }
}
