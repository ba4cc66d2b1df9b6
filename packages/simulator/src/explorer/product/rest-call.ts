/** Sends a request to the REST API as the bytes of HTTP/1.1, over a connection in memory. */
import { Duplex } from 'node:stream';
import type { Json, Response, RestRequest } from '../product.js';
import { CLIENT_ADDRESS, type OpenCall } from './open-call.js';

const BOUNDARY = 'part-of-an-explored-request';
const END_OF_HEAD = '\r\n\r\n';

export function sendRest(
  accept: (connection: Duplex) => void,
  request: RestRequest,
  authorization: string | undefined,
): OpenCall {
  const connection = new MemoryConnection();
  const ended = new Promise<Response | undefined>((resolve, reject) => {
    connection.once('first-bytes', () => {
      if (/^content-type: text\/event-stream/im.test(headOf(connection.received))) resolve(undefined);
    });
    connection.once('finish', () => connection.destroy());
    connection.once('close', () => {
      if (connection.received.length > 0) resolve(responseOf(connection.received));
      else reject(new Error('The server has closed the connection without a response.'));
    });
  });
  accept(connection);
  connection.push(bytesOf(request, authorization));
  return {
    ended,
    cancel() {
      connection.destroy();
      return responseOf(connection.received);
    },
  };
}

/** An in-memory socket with only the members that `node:http` and the REST API use. */
class MemoryConnection extends Duplex {
  readonly remoteAddress = CLIENT_ADDRESS;
  readonly #chunks: Buffer[] = [];

  get received(): Buffer {
    return Buffer.concat(this.#chunks);
  }

  setTimeout(): this {
    return this;
  }

  override _read(): void {
    // There is nothing to read on demand, because the whole request is pushed at once.
  }

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    if (this.#chunks.push(chunk) === 1) this.emit('first-bytes');
    done();
  }
}

function bytesOf(request: RestRequest, authorization: string | undefined): Buffer {
  const [method, template = ''] = request.operation.split(' ');
  const path = template.replaceAll(/\{(\w+)\}/g, (_, name: string) => {
    const value = request.path?.[name];
    if (value === undefined) throw new Error(`The request for ${request.operation} has no ${name}.`);
    return encodeURIComponent(value);
  });
  const query = new URLSearchParams(request.query).toString();
  const { type, text } = bodyOf(request);
  const head = [
    `${method} /v2${path}${query === '' ? '' : `?${query}`} HTTP/1.1`,
    'host: localhost',
    'connection: close',
    ...(authorization === undefined ? [] : [`authorization: ${authorization}`]),
    ...(request.idempotencyKey === undefined ? [] : [`idempotency-key: ${request.idempotencyKey}`]),
    ...(type === undefined ? [] : [`content-type: ${type}`]),
    `content-length: ${Buffer.byteLength(text)}`,
  ];
  return Buffer.from(head.join('\r\n') + END_OF_HEAD + text);
}

function bodyOf({ body, parts }: RestRequest): { readonly type?: string; readonly text: string } {
  if (parts === undefined) {
    return body === undefined ? { text: '' } : { type: 'application/json', text: JSON.stringify(body) };
  }
  const texts = parts.map(({ name, fileName, text }) => {
    const file = fileName === undefined ? '' : `; filename="${fileName}"`;
    return `--${BOUNDARY}\r\ncontent-disposition: form-data; name="${name}"${file}${END_OF_HEAD}${text}\r\n`;
  });
  return { type: `multipart/form-data; boundary=${BOUNDARY}`, text: `${texts.join('')}--${BOUNDARY}--\r\n` };
}

function headOf(bytes: Buffer): string {
  return bytes.toString('latin1', 0, bytes.indexOf(END_OF_HEAD));
}

function responseOf(bytes: Buffer): Response {
  const head = headOf(bytes);
  const status = Number(head.split(' ')[1]);
  const content = bytes.subarray(head.length + END_OF_HEAD.length);
  const text = (/^transfer-encoding: chunked/im.test(head) ? joinedChunks(content) : content).toString();
  const isJson = text !== '' && /^content-type: application\/(problem\+)?json/im.test(head);
  const body = isJson ? (JSON.parse(text) as Json) : isExportedLines(head) ? linesIn(text) : text || null;
  return { status, isSuccess: status < 300, body };
}

function isExportedLines(head: string): boolean {
  return /^content-disposition: attachment; filename="[\w-]+\.jsonl"/im.test(head);
}

/** Parses an export in JSON Lines into a list, so that its rows can be checked like the items of a search. */
function linesIn(text: string): Json {
  return text
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as Json);
}

/** Decodes a body with chunked transfer coding (RFC 9112 §7.1). */
function joinedChunks(content: Buffer): Buffer {
  const chunks: Buffer[] = [];
  for (let start = 0; start < content.length;) {
    const dataStart = content.indexOf('\r\n', start) + 2;
    const size = Number.parseInt(content.toString('latin1', start, dataStart), 16);
    if (!(size > 0)) break;
    chunks.push(content.subarray(dataStart, dataStart + size));
    start = dataStart + size + 2;
  }
  return Buffer.concat(chunks);
}
