/** The HTTP server of a preview. It listens on loopback, and keeps the pages of other sites out. */
import { messageOf } from '@grevy/protocol/message-of';
import { decodeText } from '@grevy/protocol/text';
import { hostNameOf, isFromOtherOrigin, isOwnHostName, listen } from '@grevy/runtime';
import { readAll } from '@grevy/runtime/memory';
import type { PreviewPage } from '@grevy/server/preview-page';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { MAX_PREVIEW_VARIABLES_BYTES } from '../limits.js';
import type { PreviewFiles } from './preview-files.js';
import { mistakeInObject } from './saved-model.js';

const HOST = '127.0.0.1';

export class PreviewServer {
  readonly #streams = new Set<ServerResponse>();
  readonly #server = createServer((request, response) => {
    this.#respond(request, response).catch((error: unknown) => refuse(response, 400, messageOf(error)));
  });

  constructor(
    private readonly files: PreviewFiles,
    private readonly page: PreviewPage,
  ) {}

  /** Starts listening, and returns the URL of the preview page. */
  async listen(port: number): Promise<string> {
    return `http://${HOST}:${await listen(this.#server, { host: HOST, port })}`;
  }

  /** Sends the state of the files to every open page. */
  publish(streams: Iterable<ServerResponse> = this.#streams): void {
    if (this.files.state === undefined) return;
    const event = `data: ${JSON.stringify(this.files.state)}\n\n`;
    for (const stream of streams) stream.write(event);
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  async #respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    response.setHeader('x-content-type-options', 'nosniff');
    if (!isOwnHostName(hostNameOf(request.headers.host) ?? '', []))
      return refuse(response, 403, `The preview responds only as localhost or ${HOST}.`);
    const { pathname, searchParams } = new URL(request.url ?? '', `http://${HOST}`);
    if (request.method === 'GET' && this.page(request, response, pathname)) return;
    if (isFromOtherOrigin(request.headers))
      return refuse(response, 403, 'A page of another origin may not read the preview.');
    const path = searchParams.get('path') ?? '';
    switch (`${request.method} ${pathname}`) {
      case 'GET /preview/events':
        return this.#openStream(response);
      case 'GET /preview/content':
        return sendJson(response, this.files.contentOf(path));
      case 'POST /preview/evaluation':
        return sendJson(response, this.files.evaluate(path, await variablesOf(request)));
      default:
        return sendJson(response, undefined);
    }
  }

  #openStream(response: ServerResponse): void {
    response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' });
    response.write('retry: 1000\n\n');
    this.#streams.add(response);
    response.on('close', () => this.#streams.delete(response));
    this.publish([response]);
  }
}

/**
 * Reads the request body as JSON text.
 * @throws Error if the body is too long or is not a JSON object
 */
async function variablesOf(request: IncomingMessage): Promise<string> {
  const tooLong = () =>
    new Error(
      `The variables are longer than ${MAX_PREVIEW_VARIABLES_BYTES} bytes (MAX_PREVIEW_VARIABLES_BYTES).`,
    );
  const text = decodeText(await readAll(request, MAX_PREVIEW_VARIABLES_BYTES, tooLong));
  if (mistakeInObject('', text) !== undefined) throw new Error('The variables are no JSON object.');
  return text;
}

function sendJson(response: ServerResponse, body: unknown): void {
  if (body === undefined) return refuse(response, 404, 'The preview has no such file.');
  const text = JSON.stringify(body);
  response.writeHead(200, { 'content-type': 'application/json', 'cache-control': 'no-store' }).end(text);
}

function refuse(response: ServerResponse, status: number, message: string): void {
  response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' }).end(`${message}\n`);
}
