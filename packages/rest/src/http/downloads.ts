/** Sends a file that a user has uploaded. It shares the origin of the monitor, so a browser must never run it. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { pipeline } from 'node:stream/promises';
import { DOWNLOAD_SILENCE_TIMEOUT_MS, MAX_DOWNLOAD_NAME_LENGTH } from '../limits.js';
import type { FileResponse } from '../response.js';

const MEDIA_TYPE = /^[\w.+-]{1,127}\/[\w.+-]{1,127}(?: ?;[ -+\--~]{0,255})?$/;
/** Clients take this type for an error. Browsers load the others as scripts or styles, whatever the disposition. */
const MISLEADING_TYPE = /^application\/problem\+json|^[^;]*(?:java|ecma|j|live)script|^text\/css/i;

export async function sendFile(
  request: IncomingMessage,
  response: ServerResponse,
  { file, content }: FileResponse,
): Promise<void> {
  // While no header is sent, a failure of the storage can still be answered with a problem.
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
  // The response stays open after a failure of the storage, so that the caller can tell it from a client that has gone.
  await pipeline(content, response, { end: false });
  response.end();
}

/** RFC 6266: the name in UTF-8, and a plain one for clients that cannot read that. Neither is a path. */
export function attachment(fileName: string): string {
  const name = fileName.slice(-MAX_DOWNLOAD_NAME_LENGTH).replaceAll(/[\p{Cc}\p{Cs}\p{Bidi_C}/\\]/gu, '_');
  const plain = name.replaceAll(/[^\w .,()+-]/g, '_');
  const encoded = encodeURIComponent(name).replaceAll(
    /['()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  return `attachment; filename="${plain}"; filename*=UTF-8''${encoded}`;
}
