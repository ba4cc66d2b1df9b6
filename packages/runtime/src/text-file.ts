/**
 * Decodes text files as people save them: UTF-8, or UTF-16 as PowerShell's `>` writes it, with or without a byte order mark.
 * Other encodings are rejected, because reading a Windows code page as UTF-8 would silently corrupt characters such as `ö`.
 */

export type TextEncoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/** The error for bytes that are invalid in their encoding. The message gives the position and advice. */
export class UndecodableText extends Error {
  override readonly name = 'UndecodableText';
}

/**
 * Detects the encoding from the first two bytes. This assumes that the text begins with an ASCII character or a byte order mark.
 */
export function encodingOf([first, second]: Uint8Array): TextEncoding {
  if (first === undefined || second === undefined) return 'utf-8';
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be';
  return 'utf-8';
}

/**
 * Decodes the bytes to text, without the byte order mark.
 * @throws UndecodableText
 */
export function decodeText(bytes: Uint8Array, encoding = encodingOf(bytes)): string {
  return decoded(bytes, encoding) ?? refuse(bytes, encoding);
}

/**
 * Converts a file of keys or certificates to UTF-8 without a byte order mark. Invalid bytes are tolerated, because only the ASCII
 * between the BEGIN and END lines matters, and tools write comments around it in any encoding.
 */
export function pemOf(bytes: Uint8Array): Buffer {
  return Buffer.from(new TextDecoder(encodingOf(bytes)).decode(bytes));
}

function decoded(bytes: Uint8Array, encoding: TextEncoding, isWhole = true): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes, { stream: !isWhole });
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}

function refuse(bytes: Uint8Array, encoding: TextEncoding): never {
  const readable = readablePart(bytes, encoding);
  const lines = readable.split(/\r\n|\r|\n/);
  const column = `column ${(lines.at(-1) ?? '').length + 1}`;
  // The line number is omitted for the first line, since a caller that decodes single lines adds that number itself.
  const place = lines.length === 1 ? column : `line ${lines.length}, ${column}`;
  throw new UndecodableText(
    encoding === 'utf-8'
      ? `it is not saved as UTF-8, but perhaps in a Windows code page ("ANSI"): ` +
          `${place} has a character that cannot be read. Save it as UTF-8`
      : `it begins as UTF-16, but ${place} has a character that cannot be read. Save it as UTF-8`,
  );
}

/** Returns the text before the first malformed character, found by a binary search for the longest decodable prefix. */
function readablePart(bytes: Uint8Array, encoding: TextEncoding): string {
  let readable = 0;
  let malformed = bytes.length + 1;
  while (malformed - readable > 1) {
    const middle = (readable + malformed) >>> 1;
    if (decoded(bytes.subarray(0, middle), encoding, false) === undefined) malformed = middle;
    else readable = middle;
  }
  return decoded(bytes.subarray(0, readable), encoding, false) ?? '';
}
