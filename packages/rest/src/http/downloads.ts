/**
 * Sends a file that a user has uploaded. The file is served from the same origin as the monitor, so a browser must never run
 * scripts in it.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { pipeline } from 'node:stream/promises';
import { DOWNLOAD_SILENCE_TIMEOUT_MS, MAX_DOWNLOAD_NAME_LENGTH } from '../limits.js';
import type { FileResponse } from '../response.js';

const MEDIA_TYPE = /^[\w.+-]{1,127}\/[\w.+-]{1,127}(?: ?;[ -+\--~]{0,255})?$/;
/**
 * Content types that a download must not have. Clients take `problem+json` for an error, and browsers load scripts and styles
 * regardless of the disposition.
 */
const MISLEADING_TYPE = /^application\/problem\+json|^[^;]*(?:java|ecma|j|live)script|^text\/css/i;

export async function sendFile(
  request: IncomingMessage,
  response: ServerResponse,
  { file, content }: FileResponse,
): Promise<void> {
  // The first chunk is read before any header is sent, so that a failure of the storage can still become an error response.
  const first = await content.next();
  const isServable = MEDIA_TYPE.test(file.contentType) && !MISLEADING_TYPE.test(file.contentType);
  response.writeHead(200, {
    'content-type': isServable ? file.contentType : 'application/octet-stream',
    'content-length': file.size,
    'content-disposition': attachment(file.fileName),
    'cache-control': 'no-store',
    'referrer-policy': 'no-referrer',
  });
  if (first.done === true || request.method === 'HEAD') {
    response.end();
    return;
  }
  response.setTimeout(DOWNLOAD_SILENCE_TIMEOUT_MS);
  response.write(first.value);
  // The response stays open if the storage fails, so that the caller can distinguish that failure from a client that has
  // disconnected.
  await pipeline(content, response, { end: false });
  response.end();
}

/**
 * Builds a `Content-Disposition` header (RFC 6266) with the file name in UTF-8 and an ASCII fallback. Path separators are
 * replaced in both.
 */
export function attachment(fileName: string): string {
  const name = fileName.slice(-MAX_DOWNLOAD_NAME_LENGTH).replaceAll(/[\p{Cc}\p{Cs}\p{Bidi_C}/\\]/gu, '_');
  const plain = name.replaceAll(/[^\w .,()+-]/g, '_');
  const encoded = encodeURIComponent(name).replaceAll(
    /['()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  return `attachment; filename="${plain}"; filename*=UTF-8''${encoded}`;
}
