/**
 * Sends a file while it is made.
 *
 * Invariant: the last chunk of HTTP/1.1 is sent only after the whole file, so a client can tell a file that has broken off.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { DOWNLOAD_SILENCE_TIMEOUT_MS } from '../limits.js';
import { Problem } from '../problem.js';
import type { StreamedResponse } from '../response.js';
import { attachment } from './downloads.js';

/** @throws what the content throws. Once the headers are sent, the caller must destroy the response. */
export async function sendStreamed(
  request: IncomingMessage,
  response: ServerResponse,
  { file, content }: StreamedResponse,
): Promise<void> {
  if (request.httpVersion === '1.0') throw withoutChunks();
  // The headers wait for the first chunk, so that an early failure is still answered with a problem.
  const sendHeaders = (): void => {
    if (response.headersSent) return;
    response.writeHead(200, {
      'content-type': file.contentType,
      'content-disposition': attachment(file.fileName),
      'cache-control': 'no-store',
      // A proxy that collects the response would take the back-pressure away.
      'x-accel-buffering': 'no',
    });
  };
  for await (const chunk of content) {
    if (response.destroyed) return;
    sendHeaders();
    if (!response.write(chunk)) await drained(response);
  }
  sendHeaders();
  response.end();
}

/** Only the time in which the client reads nothing counts as silence, and not the time that the server searches. */
function drained(response: ServerResponse): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      response.off('drain', done).off('close', done).setTimeout(0);
      resolve();
    };
    response.on('drain', done).on('close', done).setTimeout(DOWNLOAD_SILENCE_TIMEOUT_MS);
  });
}

function withoutChunks(): Problem {
  return new Problem(
    505,
    'HTTP Version Not Supported',
    'With HTTP/1.0, a download that breaks off looks complete. Let the proxy use HTTP/1.1; in nginx, set proxy_http_version 1.1.',
  );
}
