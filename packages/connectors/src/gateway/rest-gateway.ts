/** The gateway's REST API `/v2`, with the credentials and certificates of the gRPC client. */
import { type ClientSettings, type JsonObject, type RestRequest, RestTransport } from '@grevy/client';
import { jsonText, parseJson } from '../json.js';
import { SEARCH_PAGE_ITEMS } from '../limits.js';

export interface RestContent {
  readonly contentType: string | undefined;
  readonly body: Buffer;
}

/** A client for the REST API. Every failed call throws a `GatewayError`, as calls over gRPC do. */
export class RestGateway {
  readonly url: URL;
  readonly #transport: RestTransport;

  /**
   * Creates the REST client from the settings of the gRPC client.
   * @throws TypeError if the client has no valid address of the REST API
   */
  constructor(settings: ClientSettings) {
    this.#transport = new RestTransport({ ...settings, restAddress: settings.restAddress ?? '' }, true);
    this.url = new URL(this.#transport.root);
  }

  /** Posts JSON, for example to `/messages/correlation`. Keys are strings in the response. */
  async post<T = JsonObject>(path: string, body: object, timeoutMs?: number): Promise<T> {
    const response = await this.send({ method: 'POST', path, body: jsonText(body), timeoutMs });
    return parseJson(response.body.toString() || '{}') as T;
  }

  /** All results of a search such as `/process-definitions/search`, page after page. */
  async *search<T = JsonObject>(path: string, query: object): AsyncGenerator<T> {
    for (let after: string | undefined; ;) {
      const { items, page } = await this.post<{ items: T[]; page: { endCursor?: string | null } }>(path, {
        ...query,
        page: { limit: SEARCH_PAGE_ITEMS, after },
      });
      yield* items;
      after = page.endCursor ?? undefined;
      if (items.length < SEARCH_PAGE_ITEMS || after === undefined) return;
    }
  }

  async send(request: RestRequest): Promise<RestContent> {
    const { contentType, body, error } = await this.#transport.send(request);
    if (error !== undefined) throw error;
    return { contentType, body: Buffer.from(body.buffer, body.byteOffset, body.byteLength) };
  }

  close(): void {
    this.#transport.close();
  }
}
