/** The HTTP server of webhooks. It has a port of its own, which can be public while the API is not (spec 34 §8). */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { messageOf } from '@grevy/protocol/message-of';
import {
  MAX_WEBHOOK_BODY_BYTES,
  MAX_WEBHOOK_BUFFERED_BYTES,
  MAX_WEBHOOK_CONNECTIONS,
  MAX_WEBHOOK_REQUESTS_PER_SECOND,
  WEBHOOK_REQUEST_TIMEOUT_MS,
} from '../../limits.js';
import { type Endpoint, formatEndpoint } from '@grevy/runtime/outgoing/host-pattern';
import type { Discovery } from '../discovery.js';
import { DEFAULT_WEBHOOK_HOST, DEFAULT_WEBHOOK_PORT } from '../inbound-options.js';
import { respondTo } from './webhook-exchange.js';
import { webhookRequestOf } from './webhook-request.js';
import { RETRY_SOON, webhookIsDown, WebhookRejection, type WebhookResponse } from './webhook-response.js';
import { WebhookRoutes, type Webhooks } from './webhook-routes.js';
import { WebhookTenants, type WebhookTenantsOptions } from './webhook-tenants.js';

export interface WebhookServerOptions extends WebhookTenantsOptions {
  readonly listenersStarted: () => Promise<unknown>;
  readonly discovery: Discovery;
  /**
   * Returns whether all deployed webhooks have their routes. Until then, the server must not respond with 404, which would make
   * senders give up.
   */
  readonly isComplete: () => boolean;
  readonly onListening: (endpoint: Endpoint) => void;
}

const METHODS = ['GET', 'HEAD', 'POST', 'PUT', 'DELETE'];

export class WebhookServer {
  readonly routes: WebhookRoutes;
  readonly #server = createServer(
    {
      requestTimeout: WEBHOOK_REQUEST_TIMEOUT_MS,
      headersTimeout: WEBHOOK_REQUEST_TIMEOUT_MS,
      connectionsCheckingInterval: 5_000,
    },
    (request, response) => void this.#handle(request, response),
  );
  #opening: Promise<void> | undefined;
  #isClosed = false;
  #url: string | undefined;
  #second = 0;
  #requestsInSecond = 0;
  #bufferedBytes = 0;

  constructor(private readonly options: WebhookServerOptions) {
    this.routes = new WebhookRoutes(new WebhookTenants(options), options.listenersStarted);
    this.#server.maxConnections = MAX_WEBHOOK_CONNECTIONS;
  }

  /** The server's base URL, or undefined until the port is open. */
  get url(): string | undefined {
    return this.#url;
  }

  /**
   * Opens the webhook port.
   * @throws TypeError if the port cannot be opened, after which the call may be repeated
   */
  async open(): Promise<void> {
    if (!this.#isClosed) await (this.#opening ??= this.#listen());
  }

  /** Closes the server. Requests in progress get `timeoutMs` to finish. */
  async close(timeoutMs: number): Promise<void> {
    this.#isClosed = true;
    await this.#opening?.catch(() => undefined);
    const timer = setTimeout(() => this.#server.closeAllConnections(), timeoutMs);
    await new Promise((resolve) => this.#server.close(resolve));
    clearTimeout(timer);
  }

  async #listen(): Promise<void> {
    const {
      webhookHost: host = DEFAULT_WEBHOOK_HOST,
      webhookPort: port = DEFAULT_WEBHOOK_PORT,
      log,
    } = this.options;
    try {
      await once(this.#server.listen(port, host), 'listening');
    } catch (error) {
      this.#opening = undefined;
      throw new TypeError(
        `Webhooks cannot listen on ${formatEndpoint({ host, port })}: ${messageOf(error)}. Choose another address with --webhook-host and --webhook-port.`,
        { cause: error },
      );
    }
    this.#server.on('error', (error) => log.error(`The server of webhooks has failed: ${error.message}`));
    const address = this.#server.address();
    if (address === null || typeof address === 'string') return;
    const endpoint = { host: address.address, port: address.port };
    this.#url = `http://${formatEndpoint(endpoint)}`;
    this.options.onListening(endpoint);
  }

  async #handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { status, headers, body } = await this.#respond(request).catch((error: unknown) => {
      if (error instanceof WebhookRejection) return error.response;
      this.options.log.debug(`A request to a webhook has failed: ${messageOf(error)}`);
      return new WebhookRejection(503, 'The request cannot be handled at present.', RETRY_SOON).response;
    });
    response.statusCode = status;
    response.setHeader('x-content-type-options', 'nosniff');
    if (this.#isClosed) response.setHeader('connection', 'close');
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
    response.end(body);
  }

  async #respond(request: IncomingMessage): Promise<WebhookResponse> {
    this.#countRequest();
    const { method = '', url = '' } = request;
    const [path = ''] = url.split('?', 1);
    await this.#webhooksOf(path);
    if (!METHODS.includes(method))
      throw new WebhookRejection(405, `Webhooks take ${METHODS.join(', ')}.`, { allow: METHODS.join(', ') });
    const base = this.options.webhookPublicUrl?.replace(/\/+$/, '') ?? `http://${request.headers.host ?? ''}`;
    const headers = Object.fromEntries(
      Object.entries(request.headers).map(([name, value = '']) => [name, [value].flat().join(', ')]),
    );
    const query = url.slice(path.length);
    return this.#withBody(request, (bytes) => {
      const received = webhookRequestOf({ method, url: base + path, query, headers, bytes });
      // The webhooks are looked up again, because a new version may have been deployed while the body arrived.
      return this.options.discovery.withLatestVersions(async (latestKeyOf) =>
        respondTo(received, await this.#webhooksOf(path), latestKeyOf),
      );
    });
  }

  #countRequest(): void {
    const second = Math.floor(performance.now() / 1000);
    this.#requestsInSecond = second === this.#second ? this.#requestsInSecond + 1 : 1;
    this.#second = second;
    if (this.#requestsInSecond <= MAX_WEBHOOK_REQUESTS_PER_SECOND) return;
    throw new WebhookRejection(
      429,
      `Webhooks take ${MAX_WEBHOOK_REQUESTS_PER_SECOND} requests a second (MAX_WEBHOOK_REQUESTS_PER_SECOND).`,
      RETRY_SOON,
    );
  }

  async #webhooksOf(urlPath: string): Promise<Webhooks> {
    const path = webhookIdOf(urlPath);
    if (path === undefined || (!this.routes.has(path) && this.options.isComplete()))
      throw new WebhookRejection(404, 'No webhook has this path.');
    const webhooks = await this.routes.webhooksOf(path);
    if (webhooks?.some(({ guardsOf }) => guardsOf !== undefined) === true) return webhooks;
    const rejection = webhookIsDown();
    webhooks?.[0].context.history.rejected(`${rejection.status}: ${rejection.message}`);
    throw rejection;
  }

  async #withBody(
    request: IncomingMessage,
    use: (bytes: Buffer) => Promise<WebhookResponse>,
  ): Promise<WebhookResponse> {
    const chunks: Buffer[] = [];
    let size = 0;
    try {
      this.#checkSize(Number(request.headers['content-length'] ?? 0));
      for await (const chunk of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
        chunks.push(chunk);
        size += chunk.length;
        this.#bufferedBytes += chunk.length;
        this.#checkSize(size);
      }
      return await use(Buffer.concat(chunks.splice(0)));
    } finally {
      this.#bufferedBytes -= size;
      // The rest of a rejected request's body is read and discarded, because many clients do not read the response until they
      // have finished sending.
      request.resume();
    }
  }

  #checkSize(bodyBytes: number): void {
    if (bodyBytes > MAX_WEBHOOK_BODY_BYTES)
      throw new WebhookRejection(
        413,
        `The body has more than ${MAX_WEBHOOK_BODY_BYTES} bytes (MAX_WEBHOOK_BODY_BYTES).`,
      );
    if (this.#bufferedBytes > MAX_WEBHOOK_BUFFERED_BYTES)
      throw new WebhookRejection(
        429,
        'Too many large requests are being handled (MAX_WEBHOOK_BUFFERED_BYTES).',
        RETRY_SOON,
      );
  }
}

function webhookIdOf(urlPath: string): string | undefined {
  const encoded = /^\/inbound\/(.+?)\/?$/.exec(urlPath)?.[1];
  try {
    return encoded === undefined ? undefined : decodeURIComponent(encoded);
  } catch {
    return undefined;
  }
}
