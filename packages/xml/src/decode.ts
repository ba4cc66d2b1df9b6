/**
 * Decodes XML bytes to text: UTF-8 and UTF-16 (with or without byte order mark), ISO-8859-1, US-ASCII, and the legacy encodings
 * that modelling tools on old systems write. The error messages match those of Xerces, Zeebe's XML parser.
 */
import { invalidEncodingName } from './broken-declaration.js';

export type Decoded =
  | { readonly ok: true; readonly text: string }
  | {
      readonly ok: false;
      readonly message: string;
      /** The text up to the first byte that cannot be decoded. */
      readonly readable: string;
    };

/**
 * The runtime's `TextDecoder` is declared here, because it comes from the WHATWG Encoding standard and not from the ECMAScript
 * types.
 */
declare class TextDecoder {
  constructor(label: string, options: { readonly fatal: true });
  /**
   * Decodes the bytes.
   * @throws TypeError if the bytes are malformed
   */
  decode(bytes: Uint8Array): string;
}

/** Matches the lower-case names of the supported legacy encodings, which `TextDecoder` also knows. */
const LEGACY_ENCODINGS =
  /^(macintosh|windows-125[013-8]|iso-8859-([2-9]|1[03-6])|koi8-[ru]|tis-620|big5|euc-(jp|kr)|gb2312|gbk|gb18030|shift_jis|iso-2022-jp)$/;

/** The characters 0x80 to 0x9f of windows-1252. Some versions of the runtime wrongly decode that encoding as ISO-8859-1. */
const WINDOWS_1252_EXTRAS = '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ';

const UTF_8_MARK = [0xef, 0xbb, 0xbf];
/** The bytes of `<?` at the start of a UTF-16 file without a byte order mark. */
const UTF_16_LE_START = [0x3c, 0, 0x3f, 0];
const UTF_16_BE_START = [0, 0x3c, 0, 0x3f];

const ENCODING_DECLARATION = /^(<\?xml\s[^>]*?encoding\s*=\s*["'])([A-Za-z0-9._-]+)(?=["'])/;

const UNPAIRED_SURROGATE = /[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/;

/** Other names of encodings, in lower case. */
const ALIASES = new Map([
  ['utf8', 'utf-8'],
  ['ascii', 'us-ascii'],
  ['latin1', 'iso-8859-1'],
  ['l1', 'iso-8859-1'],
  ['iso8859_1', 'iso-8859-1'],
  ['cp1252', 'windows-1252'],
  ['macroman', 'macintosh'],
  ['iso-10646-ucs-2', 'utf-16'],
]);

export function decode(bytes: Uint8Array): Decoded {
  const utf16 = utf16Of(bytes);
  if (utf16 !== undefined) return decodeUtf16((bytes[0] ?? 0) >= 0xfe ? bytes.subarray(2) : bytes, utf16);
  const text = hasUtf8Mark(bytes) ? bytes.subarray(UTF_8_MARK.length) : bytes;
  return decodeBytes(text, declaredEncoding(decodeLatin1(text.subarray(0, 200))) ?? 'UTF-8');
}

/** Detects UTF-16 and its byte order. Returns undefined for encodings in which an ASCII character is one byte. */
export function utf16Of(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  const startsWith = (start: readonly number[]) => start.every((byte, index) => bytes[index] === byte);
  if (startsWith([0xfe, 0xff]) || startsWith(UTF_16_BE_START)) return 'utf-16be';
  return startsWith([0xff, 0xfe]) || startsWith(UTF_16_LE_START) ? 'utf-16le' : undefined;
}

/**
 * Decodes a file so that it can be passed on as UTF-8. A declaration that names another encoding is corrected, and a UTF-8 file
 * stays unchanged. If the file cannot be decoded, this returns its readable beginning.
 */
export function xmlText(bytes: Uint8Array): string {
  const decoded = decode(bytes);
  const text = (decoded.ok ? decoded.text : decoded.readable).replace(
    ENCODING_DECLARATION,
    (declaration: string, start: string, encoding: string) =>
      encoding.toLowerCase() === 'utf-8' ? declaration : `${start}UTF-8`,
  );
  return hasUtf8Mark(bytes) ? `\uFEFF${text}` : text;
}

function hasUtf8Mark(bytes: Uint8Array): boolean {
  return UTF_8_MARK.every((byte, index) => bytes[index] === byte);
}

/** Decodes bytes in an encoding in which each ASCII character is one byte. */
function decodeBytes(bytes: Uint8Array, encoding: string): Decoded {
  const name = encoding.toLowerCase();
  switch (ALIASES.get(name) ?? name) {
    case 'utf-8':
      return decodeUtf8(bytes);
    case 'iso-8859-1':
      return { ok: true, text: decodeLatin1(bytes) };
    case 'us-ascii':
      return decodeAscii(bytes);
    case 'windows-1252':
      return { ok: true, text: asWindows1252(decodeLatin1(bytes)) };
    case 'utf-16':
    case 'utf-16be':
    case 'utf-16le':
      return undecodable('Content is not allowed in prolog.');
    default:
      return decodeLegacy(bytes, encoding);
  }
}

function undecodable(message: string, readable = ''): Decoded {
  return { ok: false, message, readable };
}

/** Returns the encoding that the text's XML declaration names, if any. */
export function declaredEncoding(text: string): string | undefined {
  return ENCODING_DECLARATION.exec(text)?.[2];
}

function decodeAscii(bytes: Uint8Array): Decoded {
  const other = bytes.find((byte) => byte > 0x7f);
  return other === undefined
    ? { ok: true, text: decodeLatin1(bytes) }
    : undecodable(`Byte "${other}" is not a member of the (7-bit) ASCII character set.`);
}

/** Decodes ISO-8859-1, in which each byte equals its code point. */
export function decodeLatin1(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return text;
}

/** Gives text that was decoded as ISO-8859-1 the characters of windows-1252, which has `€` and quotes in place of control codes. */
export function asWindows1252(latin1: string): string {
  return latin1.replace(
    /[\x80-\x9f]/g,
    (character) => WINDOWS_1252_EXTRAS[character.charCodeAt(0) - 0x80] ?? character,
  );
}

function decodeLegacy(bytes: Uint8Array, encoding: string): Decoded {
  if (!/^[A-Za-z]/.test(encoding)) return undecodable(invalidEncodingName(encoding));
  const name = encoding.toLowerCase();
  const label = ALIASES.get(name) ?? name;
  if (!LEGACY_ENCODINGS.test(label)) {
    return undecodable(`The encoding "${encoding}" is not supported.`);
  }
  const text = decodeNatively(bytes, label);
  return text === undefined ? undecodable(`Malformed ${encoding} sequence.`) : { ok: true, text };
}

/**
 * Decodes a UTF-16 file. If its XML declaration names another encoding, the rest of the file is decoded in the declared encoding,
 * even though that normally yields unreadable text.
 */
function decodeUtf16(bytes: Uint8Array, encoding: 'utf-16le' | 'utf-16be'): Decoded {
  const head = decodeUnits(bytes.subarray(0, 400), encoding);
  const declared = declaredEncoding(head) ?? encoding;
  const name = declared.toLowerCase();
  if (![encoding, 'utf-16'].includes(ALIASES.get(name) ?? name)) {
    const declaration = head.slice(0, head.indexOf('>') + 1);
    const rest = decodeBytes(bytes.subarray(declaration.length * 2), declared);
    return rest.ok
      ? { ok: true, text: declaration + rest.text }
      : { ...rest, readable: declaration + rest.readable };
  }
  if (bytes.length % 2 !== 0) return undecodable('Expected byte 2 of 2-byte UTF-8 sequence.');
  const text = decodeUnits(bytes, encoding);
  const unpaired = text.search(UNPAIRED_SURROGATE);
  if (unpaired < 0) return { ok: true, text };
  const code = text.charCodeAt(unpaired).toString(16);
  return undecodable(
    `An invalid XML character (Unicode: 0x${code}) was found in the element content of the document.`,
    text.slice(0, unpaired),
  );
}

export function decodeUnits(bytes: Uint8Array, encoding: 'utf-16le' | 'utf-16be'): string {
  const [high, low] = encoding === 'utf-16be' ? [0, 1] : [1, 0];
  let text = '';
  for (let i = 0; i + 1 < bytes.length; i += 2) {
    text += String.fromCharCode(((bytes[i + high] ?? 0) << 8) | (bytes[i + low] ?? 0));
  }
  return text;
}

function decodeUtf8(bytes: Uint8Array): Decoded {
  const text = decodeNatively(bytes, 'utf-8');
  if (text !== undefined) return { ok: true, text };
  const { offset, message } = malformedUtf8(bytes);
  return undecodable(message, decodeNatively(bytes.subarray(0, offset), 'utf-8'));
}

function decodeNatively(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}

/** Finds the first malformed sequence, according to the Unicode standard's table of well-formed sequences (section 3.9). */
function malformedUtf8(bytes: Uint8Array): { readonly offset: number; readonly message: string } {
  let offset = 0;
  while (offset < bytes.length) {
    const size = sequenceSize(bytes[offset] ?? 0);
    if (size === undefined) break;
    const message = malformedSequence(bytes.subarray(offset, offset + size), size);
    if (message !== undefined) return { offset, message };
    offset += size;
  }
  return { offset, message: invalidByte(1, 1) };
}

/** Describes the error in a UTF-8 sequence that should have `size` bytes, or returns undefined if it is valid. */
function malformedSequence(sequence: Uint8Array, size: number): string | undefined {
  const [lead = 0, second = 0] = sequence;
  for (let n = 1; n < size; n++) {
    const next = sequence[n];
    if (next === undefined) return `Expected byte ${n + 1} of ${size}-byte UTF-8 sequence.`;
    if ((next & 0xc0) !== 0x80 || (n === 1 && isOverlongOrSurrogate(lead, next))) {
      return invalidByte(n + 1, size);
    }
  }
  const high = ((lead & 0x07) << 2) | ((second & 0x30) >> 4);
  return size === 4 && high > 0x10
    ? `High surrogate bits in UTF-8 sequence must not exceed 0x10 but found 0x${high.toString(16)}.`
    : undefined;
}

function sequenceSize(lead: number): 1 | 2 | 3 | 4 | undefined {
  if (lead < 0x80) return 1;
  if (lead < 0xc2 || lead >= 0xf8) return undefined;
  if (lead < 0xe0) return 2;
  return lead < 0xf0 ? 3 : 4;
}

function isOverlongOrSurrogate(lead: number, second: number): boolean {
  return (
    (lead === 0xe0 && second < 0xa0) || (lead === 0xed && second >= 0xa0) || (lead === 0xf0 && second < 0x90)
  );
}

function invalidByte(index: number, size: number): string {
  return `Invalid byte ${index} of ${size}-byte UTF-8 sequence.`;
}
