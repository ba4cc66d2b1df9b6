/**
 * Finds the encoding of an XML file in its byte order mark or its declaration.
 *
 * Invariant: a file that any release has deployed gives the same text in every later release, and a file that this release
 * deploys gives that text in the previous one. So the encodings are listed here, although the decoder knows more.
 */
import { decodeText, knownCharset, lossyText, markedEncoding, UndecodableText } from '@grevy/protocol/text';
import { XML_LIMITS } from './limits.js';

/** A `stored` file may have been deployed by a release that was less strict about encodings than today's is with a `new` one. */
export type XmlOrigin = 'new' | 'stored';

const ENCODING_DECLARATION = /^(<\?xml\s[^>]*?encoding\s*=\s*["'])([A-Za-z0-9._-]+)(?=["'])/;

/** Matches the lower-case names of the supported encodings in which an ASCII character is one byte. */
const SUPPORTED =
  /^(utf-8|us-ascii|macintosh|windows-125[0-8]|iso-8859-([1-9]|1[03-6])|koi8-[ru]|tis-620|big5|euc-(jp|kr)|gb2312|gbk|gb18030|shift_jis|iso-2022-jp)$/;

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

/** @throws UndecodableText */
export function decodeXml(bytes: Uint8Array, origin: XmlOrigin): string {
  const marked = markedEncoding(bytes);
  const actual = marked ?? (origin === 'stored' ? utf16Of(bytes) : undefined);
  const head = lossyText(bytes.subarray(0, 2 * XML_LIMITS.maxDeclarationLength + 2), actual);
  const declared = declaredEncoding(head);
  if (actual === undefined) return decodeAsDeclared(bytes, declared);

  const isWide = actual !== 'utf-8';
  if (declared === undefined || declared === actual || (isWide && declared === 'utf-16')) {
    const text = decodeText(bytes, actual);
    return origin === 'stored' ? text.replace(/^\uFEFF+/, '') : text;
  }
  // In a stored file, the declaration overrules the mark for all that follows it. In a new file, the two must not differ in effect.
  const declaration = isWide ? head.slice(0, head.indexOf('>') + 1) : '';
  const rest = bytes.subarray(isWide ? 2 * declaration.length + (marked === undefined ? 0 : 2) : 3);
  if (origin === 'new' && (isWide || rest.some((byte) => byte > 0x7f))) {
    throw new UndecodableText(
      `it is saved as ${actual.toUpperCase()}, but declares the encoding "${declared}". Remove that declaration`,
    );
  }
  return declaration + decodeAsDeclared(rest, declared);
}

function decodeAsDeclared(bytes: Uint8Array, declared: string | undefined): string {
  if (declared === undefined) return decodeText(bytes);
  if (declared.startsWith('utf-16')) {
    throw new UndecodableText(`it declares the encoding "${declared}", but has no byte order mark of UTF-16`);
  }
  if (!SUPPORTED.test(declared) || knownCharset(declared) === undefined) {
    throw new UndecodableText(`the encoding "${declared}" is not supported`);
  }
  // The web takes the next two names for windows-1252, but XML means them literally.
  if (declared === 'us-ascii' && bytes.some((byte) => byte > 0x7f)) {
    throw new UndecodableText('it declares the encoding "us-ascii", but has other characters');
  }
  return declared === 'iso-8859-1' ? codeUnitsOf(bytes) : decodeText(bytes, declared);
}

/**
 * Returns the text of a stored file, to be passed on as UTF-8. A declaration that names another encoding is corrected, and a
 * UTF-8 file stays unchanged. A file that cannot be decoded has never been deployed, and its text serves only for excerpts.
 */
export function xmlText(bytes: Uint8Array): string {
  let text: string;
  try {
    text = decodeXml(bytes, 'stored');
  } catch (error) {
    if (!(error instanceof UndecodableText)) throw error;
    return lossyText(bytes);
  }
  const corrected = text.replace(ENCODING_DECLARATION, (declaration, start: string, encoding: string) =>
    encoding.toLowerCase() === 'utf-8' ? declaration : `${start}UTF-8`,
  );
  return markedEncoding(bytes) === 'utf-8' ? `\uFEFF${corrected}` : corrected;
}

/** Returns the standard name of the encoding that the text's XML declaration names, if any. */
export function declaredEncoding(text: string): string | undefined {
  const name = ENCODING_DECLARATION.exec(text.slice(0, XML_LIMITS.maxDeclarationLength))?.[2]?.toLowerCase();
  return name === undefined ? undefined : (ALIASES.get(name) ?? name);
}

/** Returns the byte order of a stored file in UTF-16, which begins with its mark or with `<?`. */
export function utf16Of(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  const startsWith = (...start: readonly number[]) => start.every((byte, index) => bytes[index] === byte);
  if (startsWith(0xfe, 0xff) || startsWith(0, 0x3c, 0, 0x3f)) return 'utf-16be';
  return startsWith(0xff, 0xfe) || startsWith(0x3c, 0, 0x3f, 0) ? 'utf-16le' : undefined;
}

/** Returns a string with one character for each byte, which is also what ISO-8859-1 means. */
export function codeUnitsOf(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return text;
}
