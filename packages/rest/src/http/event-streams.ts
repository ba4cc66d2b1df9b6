/** Server-sent events (HTML standard, §9.2). */
import type { ServerResponse } from 'node:http';
import type { EventsAnswer } from '../answer.js';

export class EventStreams {
  readonly #open = new Set<ServerResponse>();

  send(response: ServerResponse, answer: EventsAnswer): void {
    response.writeHead(200, {
      'content-type': 'text/event-stream',
      'cache-control': 'no-store',
      // Some proxies collect what they pass on unless they are told not to.
      'x-accel-buffering': 'no',
    });
    response.flushHeaders();
    const write = (text: string): void => {
      if (!response.destroyed) response.write(`${text}\n\n`);
    };
    const stop = answer.begin({
      get unreadBytes() {
        return response.writableLength;
      },
      send: ({ id, name, data }) => write(`id: ${id}\nevent: ${name}\ndata: ${data}`),
      keepOpen: () => write(':'),
    });
    // The client may have left while the answer was prepared; then there is no `close` to come.
    if (response.destroyed) {
      stop();
      return;
    }
    this.#open.add(response);
    response.once('close', () => {
      this.#open.delete(response);
      stop();
    });
  }

  /** Ends all streams, which otherwise last until the clients leave. */
  close(): void {
    for (const response of this.#open) response.end();
  }
}
