/** Server-sent events (HTML standard, §9.2). A stream ends with the token, the session or the permissions that it was opened with. */
import type { ServerResponse } from 'node:http';
import { type AccessLifetime, onAccessEnd } from '@grevy/gateway';
import type { Runtime } from '@grevy/protocol';
import type { EventsResponse } from '../response.js';
import { EVENT_RECONNECT_MS } from '../limits.js';

export class EventStreams {
  readonly #open = new Set<ServerResponse>();

  constructor(private readonly runtime: Runtime) {}

  send(response: ServerResponse, answer: EventsResponse, caller: AccessLifetime): void {
    response.writeHead(200, {
      'content-type': 'text/event-stream',
      'cache-control': 'no-store',
      // Some proxies buffer a response unless this header forbids it.
      'x-accel-buffering': 'no',
    });
    response.flushHeaders();
    const write = (text: string): void => {
      if (!response.destroyed && !response.writableEnded) response.write(`${text}\n\n`);
    };
    const stop = answer.begin({
      get unreadBytes() {
        return response.writableLength;
      },
      send: ({ id, name, data }) => write(`id: ${id}\nevent: ${name}\ndata: ${data}`),
      keepOpen: () => write(':'),
    });
    // If the client has left while the response was being prepared, no `close` event will follow.
    if (response.destroyed) {
      stop();
      return;
    }
    this.#open.add(response);
    // End the stream when the caller's access ends. A browser then reconnects by itself, and its session renews the token.
    const cancelExpiry = onAccessEnd(caller, this.runtime, () => {
      write(`retry: ${EVENT_RECONNECT_MS}`);
      response.end();
    });
    response.once('close', () => {
      this.#open.delete(response);
      cancelExpiry();
      stop();
    });
  }

  /** Ends all streams, which otherwise last until the clients leave. */
  close(): void {
    for (const response of this.#open) response.end();
  }
}
