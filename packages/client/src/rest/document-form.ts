/** The multipart form that uploads a document. */
import type { RestRequest } from './rest-transport.js';

/**
 * Builds the multipart body of an upload.
 * @param metadata JSON text. It has the file's name and type, so no header of the form contains the caller's text.
 */
export function documentForm(
  content: Uint8Array,
  metadata: string,
): Pick<RestRequest, 'body' | 'contentType'> {
  const boundary = crypto.randomUUID();
  const head = (parameters: string, type: string): string =>
    `--${boundary}\r\nContent-Disposition: form-data; ${parameters}\r\nContent-Type: ${type}\r\n\r\n`;
  return {
    contentType: `multipart/form-data; boundary=${boundary}`,
    body: Buffer.concat([
      Buffer.from(`${head('name="metadata"', 'application/json')}${metadata}\r\n`),
      Buffer.from(head('name="file"; filename=""', 'application/octet-stream')),
      content,
      Buffer.from(`\r\n--${boundary}--\r\n`),
    ]),
  };
}
