/**
 * Streams a file to the client while it is being generated.
 *
 * Invariant: the final chunk of HTTP/1.1 is sent only after the whole file, so a client can detect a truncated file.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { DOWNLOAD_SILENCE_TIMEOUT_MS } from '../limits.js';
import { Problem } from '../problem.js';
import type { StreamedResponse } from '../response.js';
import { attachment } from './downloads.js';

/**
 * Sends a response whose content is streamed.
 * @throws any error from reading the content. If the headers were already sent, the caller must then destroy the response.
 */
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
      // Tell proxies such as nginx not to buffer the response, because buffering would defeat the back-pressure.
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

/**
 * Waits for the client to read the buffered data. Only this wait counts towards the idle timeout, and not the time that the
 * server spends searching.
 */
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
