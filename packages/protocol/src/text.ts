/**
 * Turns the bytes of files, requests and responses into text. The byte order mark or the declared charset says how, and UTF-8 is
 * the default. Nothing is guessed, because a wrong guess would silently corrupt characters such as `ö`.
 */

/** Every JavaScript host has the `TextDecoder` of the WHATWG Encoding standard, but the ECMAScript types do not declare it. */
declare class TextDecoder {
  constructor(label: string, options?: { readonly fatal: boolean });
  readonly encoding: string;
  decode(bytes?: Uint8Array, options?: { readonly stream: boolean }): string;
}

export type MarkedEncoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/** The error for bytes that do not fit their encoding. The caller puts the name of the file or the request before the message. */
export class UndecodableText extends Error {
  override readonly name = 'UndecodableText';

  constructor(
    /** The message without its advice, which fits only a file. */
    readonly reason: string,
    readonly line = 1,
  ) {
    super(`${reason}. Save it as UTF-8`);
  }
}

const UTF_8 = new TextDecoder('utf-8', { fatal: true });

/**
 * Decodes bytes to text, without the byte order mark.
 * @param charset the declared charset, which must be a known one. A byte order mark takes precedence.
 * @throws UndecodableText
 */
export function decodeText(bytes: Uint8Array, charset?: string): string {
  const encoding = markedEncoding(bytes) ?? charset ?? 'utf-8';
  let text: string;
  try {
    text = encoding === 'utf-8' ? UTF_8.decode(bytes) : decode(bytes, encoding, true);
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    throw undecodable(lossyText(bytes, encoding), '\ufffd', encoding);
  }
  // Without this check, a file in UTF-16 that lacks its mark would pass as UTF-8, with a NUL beside each letter.
  if (charset === undefined && text.includes('\0')) throw undecodable(text, '\0', encoding);
  return text;
}

/**
 * Prepares a form or a query for `URLSearchParams`, which supports only UTF-8 and replaces the escapes that do not fit.
 * @throws UndecodableText
 */
export function withUtf8Escapes(form: string, charset = 'utf-8'): string {
  // In charsets such as Shift_JIS, the second byte of a character may be ASCII, which senders need not escape.
  return form.replace(/(?:%[89a-f][\da-f](?:%[0-7][\da-f]|[\d@-~])?)+/gi, (escapes) => {
    const bytes = Uint8Array.from(escapes.match(/%..|./g) ?? [], (byte) =>
      byte.length === 1 ? byte.charCodeAt(0) : Number.parseInt(byte.slice(1), 16),
    );
    return encodeURIComponent(decodeText(bytes, charset));
  });
}

/** Decodes like `decodeText`, but with U+FFFD for bytes that do not fit. It is for excerpts and searches, and never for data. */
export function lossyText(bytes: Uint8Array, charset = 'utf-8'): string {
  return decode(bytes, markedEncoding(bytes) ?? charset, false);
}

/** Returns the encoding whose byte order mark the bytes begin with, if any. */
export function markedEncoding(bytes: Uint8Array): MarkedEncoding | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  return bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? 'utf-8' : undefined;
}

/** Returns the standard name of a charset, or undefined if the label names none. */
export function knownCharset(label: string): string | undefined {
  try {
    return new TextDecoder(label).encoding;
  } catch {
    return undefined;
  }
}

/** Returns the charset that a content type declares. As in browsers, a label such as `binary` declares nothing. */
export function charsetOf(contentType = '', otherwise = 'utf-8'): string {
  const label = /charset="?([\w.:-]+)/i.exec(contentType)?.[1];
  return (label === undefined ? undefined : knownCharset(label)) ?? otherwise;
}

function decode(bytes: Uint8Array, encoding: string, fatal: boolean): string {
  return new TextDecoder(encoding, { fatal }).decode(bytes);
}

function undecodable(text: string, culprit: string, encoding: string): UndecodableText {
  const lines = text.slice(0, text.indexOf(culprit)).split(/\r\n|\r|\n/);
  const column = `column ${(lines.at(-1) ?? '').length + 1}`;
  // The line number is omitted for the first line, since a caller that decodes single lines adds that number itself.
  const place = lines.length === 1 ? column : `line ${lines.length}, ${column}`;
  const found = culprit === '\0' ? 'a NUL character' : 'a character that cannot be read';
  const reason = `it is not saved as ${encoding.toUpperCase()}: ${place} has ${found}`;
  return new UndecodableText(reason, lines.length);
}
