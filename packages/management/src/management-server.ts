/**
 * The management HTTP server (spec 01 §8.7, spec 15 §11). It finds the endpoint of a request, and sends that endpoint's response.
 */
import { createServer, type Server, type ServerResponse } from 'node:http';
import { messageOf } from '@grevy/protocol/message-of';
import { decodeText, UndecodableText } from '@grevy/protocol/text';
import { BodyRejection, type IncomingRequest, listen, serveRequests } from '@grevy/runtime';
import {
  MAX_CONNECTIONS,
  MAX_HELD_BODY_BYTES,
  MAX_MANAGEMENT_BODY_BYTES,
  OPEN_REQUESTS_HEAP_SHARE,
  REQUEST_RECEIVE_TIMEOUT_MS,
} from './limits.js';
import { type ChangeLogger, logDenial, loggedChange } from './change-log.js';
import { NOT_FOUND, type Endpoint, type ManagementResponse, problem } from './endpoint.js';
import { isFromThisMachine, rejectionOfSite, type SiteGuardSettings } from './site-guard.js';
import { rejectionOfToken } from './token-guard.js';

export interface ManagementOptions extends SiteGuardSettings {
  readonly host: string;
  /** The port to listen on, or 0 for any free port. */
  readonly port: number;
  readonly endpoints: readonly Endpoint[];
  /**
   * A path prefix, such as `/orchestration`. The endpoints also respond without it, because the image's health check does not
   * know it.
   */
  readonly basePath?: string | undefined;
  /** The bearer token that callers need; undefined for none. */
  readonly token?: string | undefined;
  /** Returns why only probes and scrapers are served at present, or undefined while the port is open. */
  readonly closedBecause?: () => string | undefined;
  readonly logger: ChangeLogger;
}

export class ManagementServer {
  private constructor(
    private readonly server: Server,
    readonly address: { readonly host: string; readonly port: number },
  ) {}

  /**
   * Starts the server, and resolves once it listens.
   * @throws Error when the address cannot be bound
   */
  static async start(options: ManagementOptions): Promise<ManagementServer> {
    const server = createServer({
      headersTimeout: REQUEST_RECEIVE_TIMEOUT_MS,
      requestTimeout: REQUEST_RECEIVE_TIMEOUT_MS,
    });
    server.maxConnections = MAX_CONNECTIONS;
    const limits = { maxBodyBytes: MAX_HELD_BODY_BYTES, heapShare: OPEN_REQUESTS_HEAP_SHARE };
    serveRequests(server, limits, async (incoming) => {
      const { request, response } = incoming;
      await answer(options, incoming)
        .catch((error: unknown) => {
          const message = messageOf(error);
          return problem(error instanceof BodyError ? error.status : 500, message);
        })
        .then((answered) => send(response, request.method, answered))
        .catch(() => response.destroy());
    });
    const port = await listen(server, options);
    return new ManagementServer(server, { host: options.host, port });
  }

  close(): Promise<void> {
    return new Promise((resolve) => {
      this.server.close(() => resolve());
      this.server.closeAllConnections();
    });
  }
}

/** The error for a request body that cannot be accepted, with the HTTP status to respond with. */
class BodyError extends Error {
  constructor(
    readonly status: 400 | 413 | 503,
    message: string,
  ) {
    super(message);
  }
}

async function answer(options: ManagementOptions, incoming: IncomingRequest): Promise<ManagementResponse> {
  const { request } = incoming;
  const { pathname: whole, searchParams } = new URL(request.url ?? '/', 'http://management');
  const { basePath = '' } = options;
  const pathname = whole.startsWith(`${basePath}/`) ? whole.slice(basePath.length) : whole;
  const endpoint = endpointOf(options.endpoints, pathname);
  const rejection =
    rejectionOfSite(request, endpoint, options) ?? rejectionOfToken(request, endpoint, options.token);
  if (rejection !== undefined) {
    logDenial(options.logger, request, rejection);
    return rejection;
  }
  if (endpoint === undefined) return NOT_FOUND;
  const closedBecause = endpoint.isMonitoring === true ? undefined : options.closedBecause?.();
  if (closedBecause !== undefined) return problem(503, closedBecause);
  const method = request.method === 'HEAD' ? 'GET' : (request.method ?? 'GET');
  if (!endpoint.methods.some((allowed) => allowed === method)) {
    return problem(405, `${method} is not allowed here, only ${endpoint.methods.join(', ')}.`);
  }
  const below = pathname.slice(endpoint.path.length).split('/').filter(Boolean).map(decodeName);
  const body = method === 'GET' ? undefined : await jsonBody(incoming);
  const run = () =>
    endpoint.answer({ method, below, query: searchParams, body, isLocal: isFromThisMachine(request) });
  return method === 'GET' ? run() : loggedChange(options.logger, request, body, run);
}

/** The endpoint with the longest path that the request's path begins with. */
function endpointOf(endpoints: readonly Endpoint[], pathname: string): Endpoint | undefined {
  return endpoints
    .filter(({ path }) => pathname === path || pathname.startsWith(`${path}/`))
    .sort((one, other) => other.path.length - one.path.length)[0];
}

function decodeName(name: string): string {
  try {
    return decodeURIComponent(name);
  } catch {
    throw new BodyError(400, `The path has a name that is not encoded correctly: ${name}`);
  }
}

async function jsonBody(incoming: IncomingRequest): Promise<unknown> {
  const bytes = await incoming.readBody(MAX_MANAGEMENT_BODY_BYTES).catch((error: unknown) => {
    if (!(error instanceof BodyRejection)) throw error;
    throw error.reason === 'too-large'
      ? new BodyError(413, `A body may have ${MAX_MANAGEMENT_BODY_BYTES} bytes (MAX_MANAGEMENT_BODY_BYTES).`)
      : new BodyError(
          503,
          `All bodies together may have ${MAX_HELD_BODY_BYTES} bytes (MAX_HELD_BODY_BYTES).`,
        );
  });
  try {
    const text = decodeText(bytes, 'utf-8');
    return text.trim() === '' ? undefined : (JSON.parse(text) as unknown);
  } catch (error) {
    if (error instanceof UndecodableText)
      throw new BodyError(400, `The body cannot be read: ${error.message}.`);
    throw new BodyError(400, 'The body is not valid JSON.');
  }
}

function send(response: ServerResponse, method: string | undefined, answered: ManagementResponse): void {
  const { status, contentType, body } = answered;
  if (status === 401) response.setHeader('www-authenticate', 'Bearer');
  response.writeHead(status, contentType === undefined ? {} : { 'content-type': contentType });
  response.end(method === 'HEAD' ? undefined : body);
}
