/** Variable documents: JSON objects that clients send, and their variables (spec 01 §9). */
import { canonicalJson } from './canonical-json.js';
import { endOfString, endOfValue } from './json-scanner.js';
import { jsonString } from './json-string.js';
import { EMPTY_DOCUMENT, type JsonDocument, type JsonText } from './json-text.js';
import { MAX_ECHOED_INPUT_LENGTH, MAX_NUMBER_LENGTH } from './limits.js';
import { utf8Size } from './message-pack-size.js';

export type ParsedDocument =
  | { readonly ok: true; readonly document: JsonDocument }
  | {
      readonly ok: false;
      /** The gRPC status with which Zeebe rejects such a variable document. */
      readonly status: 'INVALID_ARGUMENT' | 'INTERNAL';
      readonly message: string;
    };

/** A variable of a document: its name, and the canonical text of its value. */
export type DocumentEntry = readonly [name: string, value: JsonText];

const BLANK = /^[\u0000-\u0020]*$/;

/** Parses the variable document that a client has sent. Blank text and `null` yield the empty document. */
export function parseDocument(text: string): ParsedDocument {
  if (BLANK.test(text)) return { ok: true, document: EMPTY_DOCUMENT };
  const result = canonicalJson(text);
  switch (result.kind) {
    case 'value':
      if (result.type === 'OBJECT') return { ok: true, document: result.text as JsonDocument };
      if (result.type === 'NIL') return { ok: true, document: EMPTY_DOCUMENT };
      return invalid(
        `Property 'variables' is invalid: Expected document to be a root level object, but was '${result.type}'`,
      );
    case 'malformed':
      return invalid(`Invalid JSON value: ${echo(text)}\n at ${source(text, result.offset)}`);
    case 'integerOutOfRange':
      return invalid(
        `Property 'variables' is invalid: An integer has more than ${MAX_NUMBER_LENGTH} characters`,
      );
    case 'empty':
      return {
        ok: false,
        status: 'INTERNAL',
        message:
          'Unexpected error occurred during the request processing: Failed to convert JSON to MessagePack',
      };
  }
}

function invalid(message: string): ParsedDocument {
  return { ok: false, status: 'INVALID_ARGUMENT', message };
}

function echo(text: string): string {
  return text.length <= MAX_ECHOED_INPUT_LENGTH ? text : `${text.slice(0, MAX_ECHOED_INPUT_LENGTH)}...`;
}

/** Formats the location of an offset for an error message. Lines and columns start at 1, and columns count UTF-8 bytes. */
function source(text: string, offset: number): string {
  const lines = text.slice(0, offset).split(/\r\n|\r|\n/);
  const column = utf8Size(lines[lines.length - 1] ?? '') + 1;
  return `[Source: (ByteArrayInputStream); line: ${lines.length}, column: ${column}]`;
}

/** Returns the variables of a document in order. A name that occurs twice is returned twice. */
export function documentEntries(document: JsonDocument): readonly DocumentEntry[] {
  const entries: DocumentEntry[] = [];
  let at = 1;
  while (document.charCodeAt(at) === DOUBLE_QUOTE) {
    const nameEnd = endOfString(document, at);
    const valueEnd = endOfValue(document, nameEnd + 1);
    entries.push([nameOfEntry(document, at, nameEnd), document.slice(nameEnd + 1, valueEnd) as JsonText]);
    at = valueEnd + 1;
  }
  return entries;
}

/** The document with these variables, in their order. */
export function documentFromEntries(entries: Iterable<DocumentEntry>): JsonDocument {
  let text = '';
  for (const [name, value] of entries) text += `${text === '' ? '{' : ','}${jsonString(name)}:${value}`;
  return text === '' ? EMPTY_DOCUMENT : ((text + '}') as JsonDocument);
}

const DOUBLE_QUOTE = 0x22;

/** Decodes the variable name whose JSON string lies between the offsets `start` and `end` of a document. */
export function nameOfEntry(document: string, start: number, end: number): string {
  const name = document.slice(start + 1, end - 1);
  if (!name.includes('\\')) return name;
  const value: unknown = JSON.parse(document.slice(start, end));
  return String(value);
}
