/** Writes `multipart/form-data` (RFC 7578). */
import { randomUUID } from 'node:crypto';

export interface FormPart {
  readonly name: string;
  readonly content: string | Uint8Array;
  readonly fileName?: string;
  readonly contentType?: string;
}

export function multipartBody(parts: readonly FormPart[]): {
  readonly contentType: string;
  readonly body: Buffer;
} {
  const boundary = `grevy-${randomUUID()}`;
  const pieces = parts.flatMap(({ name, content, fileName, contentType }) => [
    `--${boundary}\r\nContent-Disposition: form-data; name=${quoted(name)}`,
    fileName === undefined ? '' : `; filename=${quoted(fileName)}`,
    contentType === undefined ? '' : `\r\nContent-Type: ${contentType.replace(/[\r\n]/g, ' ')}`,
    '\r\n\r\n',
    content,
    '\r\n',
  ]);
  const bytes = [...pieces, `--${boundary}--\r\n`].map((each) =>
    typeof each === 'string' ? Buffer.from(each) : each,
  );
  return { contentType: `multipart/form-data; boundary=${boundary}`, body: Buffer.concat(bytes) };
}

/** Quotes a name and escapes it as browsers do, so that it cannot end its header. */
function quoted(name: string): string {
  return `"${name.replace(/["\r\n]/g, encodeURIComponent)}"`;
}
