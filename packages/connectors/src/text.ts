/** The text of a response, an event or a document, in the charset that its sender has declared. */
import { charsetOf, decodeText, knownCharset, lossyText, UndecodableText } from '@grevy/protocol/text';
import { declaredEncoding } from '@grevy/xml';
import { ConnectorInputError } from './errors.js';
import { MAX_XML_DECLARATION_BYTES } from './limits.js';

/** The error code for bytes that do not fit their charset. The error's message quotes none of them. */
export const UNREADABLE_TEXT = 'UNREADABLE_TEXT';

/**
 * Decodes bytes by their byte order mark, the charset of their content type, or their XML declaration, and otherwise as UTF-8.
 * @param subject what the bytes are, for the error message
 * @throws ConnectorInputError if the bytes do not fit
 */
export function readText(bytes: Uint8Array, contentType: string | undefined, subject: string): string {
  try {
    return decodeText(bytes, charsetOfContent(bytes, contentType));
  } catch (cause) {
    if (!(cause instanceof UndecodableText)) throw cause;
    throw new ConnectorInputError(`${subject} cannot be read: ${cause.reason}.`, {
      code: UNREADABLE_TEXT,
      cause,
    });
  }
}

/** Returns the charset of the content type, or else that of the XML declaration (RFC 7303, §3.2). */
export function charsetOfContent(
  bytes: Uint8Array,
  contentType: string | undefined,
  otherwise = 'utf-8',
): string {
  const label = declaredEncoding(lossyText(bytes.subarray(0, MAX_XML_DECLARATION_BYTES)));
  return charsetOf(contentType, label === undefined ? otherwise : charsetNamedInside(label));
}

/**
 * Returns the charset that a text names for itself, or else UTF-8. A text whose label was read as ASCII cannot be UTF-16, although
 * the XML writer of .NET often says so. ASCII is read as UTF-8, because the decoder would take that label for windows-1252.
 */
export function charsetNamedInside(label = 'utf-8'): string {
  const charset = /ascii/i.test(label) ? undefined : knownCharset(label);
  return charset === undefined || charset.startsWith('utf-16') ? 'utf-8' : charset;
}
