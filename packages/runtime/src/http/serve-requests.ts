/** Bounds the memory that the requests of an HTTP/1 server take, over all its connections (ADR 273). */
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import {
  HEADER_FIELD_OVERHEAD_BYTES,
  HTTP_REQUEST_OVERHEAD_BYTES,
  MAX_HEADER_FIELDS,
  MAX_PIPELINED_REQUESTS,
} from '../limits.js';
import { ByteBudget, RequestSlots } from '../memory/index.js';
import { IncomingRequest } from './incoming-request.js';

export interface RequestLimits {
  /** Memory of all bodies that are being received or served, in bytes. */
  readonly maxBodyBytes: number;
  /** The share of the heap that open requests may take for their objects and headers, from 0 to 1. */
  readonly heapShare: number;
}

/**
 * Passes each request of the server to `serve`. If there is no memory left for a request, its connection is closed.
 * @param serve must never reject. Until it resolves, the request counts against the limits, even if its client has disconnected.
 */
export function serveRequests(
  server: Server,
  limits: RequestLimits,
  serve: (incoming: IncomingRequest) => Promise<void>,
): void {
  const slots = RequestSlots.ofHeap(limits.heapShare);
  const bodies = new ByteBudget(limits.maxBodyBytes);
  /** For each connection, the functions that end its open requests. */
  const openRequests = new WeakMap<Socket, (() => void)[]>();

  const requestsOf = (socket: Socket): (() => void)[] => {
    const known = openRequests.get(socket);
    if (known !== undefined) return known;
    const open: (() => void)[] = [];
    openRequests.set(socket, open);
    // A pipelined response that waits behind another gets no event when the connection closes, so its request is ended here.
    socket.once('close', () => [...open].forEach((end) => end()));
    return open;
  };

  const begin = (request: IncomingMessage, response: ServerResponse, awaitsContinue: boolean): void => {
    const { socket } = request;
    const open = requestsOf(socket);
    const mayBegin = !socket.destroyed && open.length < MAX_PIPELINED_REQUESTS;
    const slot = mayBegin ? slots.take(heapBytesOf(request), () => socket.destroy()) : undefined;
    if (slot === undefined) {
      request.resume();
      socket.destroy();
      return;
    }
    const incoming = new IncomingRequest(request, response, slot, bodies, awaitsContinue);
    const served = serve(incoming);
    const end = (): void => {
      if (open[0] === end) open.shift();
      else if (open.includes(end)) open.splice(open.indexOf(end), 1);
      void served.then(() => incoming.end());
    };
    open.push(end);
    response.on('finish', () => {
      incoming.answered();
      if (request.complete) end();
      else request.once('end', end);
    });
  };

  server.maxHeadersCount = MAX_HEADER_FIELDS;
  server.on('request', (request, response) => begin(request, response, false));
  // Without this listener, Node.js sends `100 Continue` before the caller has been checked.
  server.on('checkContinue', (request, response) => begin(request, response, true));
}

function heapBytesOf({ rawHeaders, url = '' }: IncomingMessage): number {
  const textBytes = rawHeaders.reduce((bytes, text) => bytes + text.length, url.length);
  // The text of the headers and the URL counts twice, because a second copy is kept: the header names in lower case, and the URL
  // in parsed parts.
  return HTTP_REQUEST_OVERHEAD_BYTES + 2 * textBytes + (rawHeaders.length / 2) * HEADER_FIELD_OVERHEAD_BYTES;
}
